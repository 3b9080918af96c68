// @ts-check
// Shows the failover groups with their masters, SyncStateSets and replicas.

import { html } from "./dom.js";
import {
  ago,
  badge,
  brokerLink,
  counted,
  detail,
  empty,
  listFooter,
  name,
  notice,
  number,
  table,
  unlessFromLeader,
} from "./widgets.js";

/** @import { ClusterReply, Group, GroupsReply, Replica } from "./replies.js" */

const BYTE_UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

/**
 * Says so when failover is off, or on at only some nodes. Nodes before 0.4.0 do not tell.
 *
 * @param {ClusterReply} reply
 */
export function failoverNotice({ statuses }) {
  const off = statuses.filter((status) => status.controllerPort === 0).map((status) => status.nodeId);
  const where = off.length < statuses.length ? ` at ${off.length === 1 ? "node" : "nodes"} ${off.join(", ")}` : "";
  return (
    off.length > 0 &&
    notice(
      where ? "warn" : "info",
      html("b", {}, `Failover is off${where}. `),
      "To turn it on, set enableControllerInNamesrv=true and raft.controllerPort at every node.",
    )
  );
}

/** @param {GroupsReply} reply */
export function groupList(reply) {
  const { rows, matches, total } = reply;
  const groups = rows.map((group) => ({
    key: group.name,
    cells: [
      [html("b", {}, brokerLink(group.name)), detail(name(group.cluster))],
      state(group),
      master(group),
      String(group.masterEpoch),
      group.replicas.flatMap((replica) => (replica.inSync ? [replica.id] : [])).join(", ") || "–",
      html(
        "div.replicas",
        {},
        group.replicas.map((replica) => replicaCells(replica, group)),
      ),
    ],
  }));
  return [
    unlessFromLeader(reply, "which may not hear every broker"),
    rows.length > 0
      ? [
          table(["Broker", "State", "Master", "Epoch", "SyncStateSet", "Replicas and their lag"], groups),
          listFooter(`${number(rows.length)} of ${counted(matches, "group")}`, rows.length, matches > rows.length),
        ]
      : empty(total === 0 ? "No broker in controller mode has joined." : "No group matches."),
  ];
}

/** @param {Group} group */
function state({ finding }) {
  return finding
    ? [
        badge(finding.kind === "no-successor" ? "warn" : "bad", finding.kind),
        html("div.detail.group-advice", {}, finding.detail, " ", finding.advice),
      ]
    : badge("good", "active");
}

/** @param {Group} group */
function master({ masterId, lacksMaster, held, reason, sinceMillis }) {
  if (masterId === 0) {
    return "–";
  }
  if (lacksMaster) {
    return ["–", detail(`Was replica ${masterId}`)];
  }
  const since = !held && sinceMillis > 0 && detail("Chosen ", ago(sinceMillis), `, because ${reason}`);
  return [`Replica ${masterId}`, since];
}

/**
 * @param {Replica} replica
 * @param {Group} group
 */
function replicaCells(replica, group) {
  const isMaster = replica.id === group.masterId;
  return [
    html("b", {}, String(replica.id)),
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
    return badge("warn", "starting");
  }
  if (!alive) {
    return badge("bad", "down");
  }
  return isMaster ? badge("info", "master") : badge(inSync ? "good" : "warn", "slave");
}

/** @param {number} count */
function bytes(count) {
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, count)) / 10));
  return `${number(count / 1024 ** power)} ${BYTE_UNITS[power]}`;
}
