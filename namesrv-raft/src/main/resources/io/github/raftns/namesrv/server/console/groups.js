// @ts-check
// Shows the failover groups with their masters, SyncStateSets and replicas.

import { codeBadge, explained } from "./codes.js";
import { html, verbatim } from "./dom.js";
import { listed, number, phrase, t } from "./language.js";
import {
  ago,
  badge,
  brokerLink,
  detail,
  empty,
  inEnglish,
  listFooter,
  name,
  notice,
  table,
  unlessFromLeader,
} from "./widgets.js";

/** @import { Content } from "./dom.js" */
/** @import { ClusterReply, Group, GroupsReply, Replica } from "./replies.js" */
/** @import { Row } from "./widgets.js" */

const BYTE_UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

/**
 * Returns a notice if failover is off, or on at only some nodes.
 *
 * @param {ClusterReply} reply
 */
export function failoverNotice({ statuses }) {
  const off = statuses.filter((status) => status.controllerPort === 0).map((status) => status.nodeId);
  const partly = off.length < statuses.length;
  return (
    off.length > 0 &&
    notice(
      partly ? "warn" : "info",
      html(
        "b",
        {},
        partly ? t("Failover is off at {0:node|nodes} {1}. ", off.length, listed(off)) : t("Failover is off. "),
      ),
      t("To turn it on, set enableControllerInNamesrv=true and raft.controllerPort at every node."),
    )
  );
}

/** @param {GroupsReply} reply */
export function groupList(reply) {
  const { rows, matches, total } = reply;
  /** @type {Row[]} */
  const groups = rows.map((group) => ({
    key: group.name,
    cells: [
      [html("b", {}, brokerLink(group.name)), detail(name(group.cluster))],
      state(group),
      master(group),
      verbatim(String(group.masterEpoch)),
      listed(group.replicas.map((replica) => replica.inSync && replica.id)) || "–",
      html(
        "div.replicas",
        {},
        group.replicas.map((replica) => replicaCells(replica, group)),
      ),
    ],
  }));
  return [
    unlessFromLeader(reply, t("which may not hear every broker")),
    rows.length > 0
      ? [
          table(
            [t("Broker"), t("State"), t("Master"), t("Epoch"), t("SyncStateSet"), t("Replicas and their lag")],
            groups,
          ),
          listFooter(t("{0} of {1} {1:group|groups}", rows.length, matches), rows.length, matches > rows.length),
        ]
      : empty(total === 0 ? t("No broker in controller mode has joined.") : t("No group matches.")),
  ];
}

/** @param {Group} group */
function state({ finding }) {
  return finding
    ? [
        codeBadge(finding.kind),
        html("div.detail.group-advice", {}, explained(finding.kind, `${finding.detail} ${finding.advice}`)),
      ]
    : codeBadge("active");
}

/**
 * @param {Group} group
 * @returns {Content}
 */
function master({ masterId, lacksMaster, held, reason, sinceMillis }) {
  if (masterId === 0) {
    return "–";
  }
  if (lacksMaster) {
    return ["–", detail(t("Was replica {0}", String(masterId)))];
  }
  const since =
    !held && sinceMillis > 0 && detail(phrase("Chosen {0}, because {1}", ago(sinceMillis), inEnglish(reason)));
  return [t("Replica {0}", String(masterId)), since];
}

/**
 * @param {Replica} replica
 * @param {Group} group
 */
function replicaCells(replica, group) {
  const isMaster = replica.id === group.masterId;
  return [
    html("b", {}, verbatim(String(replica.id))),
    name(replica.address),
    html("span", {}, liveness(replica, isMaster)),
    html("span", {}, !isMaster && replica.lagBytes !== null && bytes(replica.lagBytes)),
  ];
}

/**
 * @param {Replica} replica
 * @param {boolean} isMaster
 */
function liveness({ alive, starting, inSync }, isMaster) {
  if (starting) {
    return codeBadge("starting");
  }
  if (!alive) {
    return codeBadge("down");
  }
  return isMaster ? badge("info", t("master")) : badge(inSync ? "good" : "warn", t("slave"));
}

/** @param {number} count */
function bytes(count) {
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, count)) / 10));
  return verbatim(`${number(count / 1024 ** power)} ${BYTE_UNITS[power]}`);
}
