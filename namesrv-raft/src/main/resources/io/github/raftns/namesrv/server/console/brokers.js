// @ts-check
// Shows brokers with their states and leases.

import { codeBadge, label, toneOf } from "./codes.js";
import { html, verbatim } from "./dom.js";
import { isStale } from "./freshness.js";
import { isChinese, listed, number, phrase, t } from "./language.js";
import { current, linkWith } from "./location.js";
import {
  ago,
  badge,
  brokerLink,
  detail,
  duration,
  empty,
  inEnglish,
  listFooter,
  name,
  tab,
  table,
  tile,
  unlessFromLeader,
} from "./widgets.js";

/** @import { Content, Localized } from "./dom.js" */
/** @import { English } from "./language.js" */
/** @import { Broker, BrokerRow, BrokersReply, BrokerState, LostBroker } from "./replies.js" */
/** @import { Row } from "./widgets.js" */

/** @type {Record<BrokerState, English>} */
export const STATES = {
  live: "In the routes, and not suspected",
  suspect: "Still in the routes, but the leader doubts that it is alive",
  fenced: "Registered, but silent. A hung master is closed for sending only for unordered topics",
  "no-master": "Its broker name has no live master",
  drained: "Not writable until it is undrained",
  wiped: "Not writable until the permission is restored or the master restarts",
  absent: "The name is drained or wiped, and has no registered broker",
  down: "A replica of a failover group that is not registered and sends no heartbeats",
  starting: "A replica of a failover group that runs, but is not registered",
};

/** The most urgent comes first. */
const URGENCY = ["lost", "down", "fenced", "no-master", "starting", "suspect", "wiped", "drained", "absent", "live"];

/** A broker gets this lease if it registers without a heartbeat timeout. */
const DEFAULT_LEASE_MILLIS = 120_000;

/**
 * Groups the brokers by all their states together, so that each counts once, in the tabs as in the overview.
 *
 * @param {BrokersReply} reply
 */
function byStates({ combinations, lost }) {
  return Object.entries({ ...combinations, lost: lost.total })
    .filter(([, count]) => count > 0)
    .map(([key, count]) => {
      const codes = URGENCY.filter((code) => key.split(",").includes(code));
      return { key, count, worst: codes[0], text: verbatim(codes.map(label).join(" + ")) };
    })
    .sort((one, other) => URGENCY.indexOf(one.worst) - URGENCY.indexOf(other.worst));
}

/** @param {BrokersReply} reply */
export function brokerTile(reply) {
  const { total, running, counts, lost } = reply;
  const all = total - counts.absent + lost.total;
  const others = byStates(reply).filter(({ key }) => key !== "live");
  return tile(
    isStale() ? t("Brokers that ran") : t("Running brokers"),
    t("{0} of {1}", running, all),
    others.length > 0 ? toneOf(others[0].worst) : "plain",
    listed(others.map(({ text, count }) => t("{0} {1}", count, text))) ||
      (all > 0 ? t("All are in the routes") : t("None is registered")),
  );
}

/** @param {BrokersReply} reply */
export function brokerList(reply) {
  const { state } = current().choices;
  const none = { matches: 0, rows: [] };
  const present = state === "lost" ? none : reply;
  const lost = state && state !== "lost" ? none : reply.lost;
  const shown = present.rows.length + lost.rows.length;
  const matches = present.matches + lost.matches;
  return [
    stateFilters(reply),
    unlessFromLeader(reply, t("which knows no leases")),
    shown > 0
      ? [
          brokerTable(present.rows, lost.rows),
          listFooter(t("{0} of {1} {1:broker|brokers}", shown, matches), shown, matches > shown),
        ]
      : noBrokers(reply, t("No broker matches.")),
  ];
}

/** @param {BrokersReply} reply with the brokers of one name */
export function brokerMembers(reply) {
  return [
    unlessFromLeader(reply, t("which knows no leases")),
    reply.matches + reply.lost.matches > 0
      ? brokerTable(reply.rows, reply.lost.rows)
      : empty(t("No broker of this name is registered.")),
  ];
}

/**
 * @param {BrokerRow[]} rows
 * @param {LostBroker[]} lost
 */
function brokerTable(rows, lost) {
  const present = rows.map((row) => ({
    key: key(row),
    cells: [identity(row), state(row), ...(row.broker ? registration(row.broker, row.version) : unregistered(row))],
  }));
  return table(
    [t("Broker"), t("State"), t("Address"), t("Cluster"), t("Topics"), t("Lease left"), t("Last heard")],
    [...lost.map(lostRow), ...present],
  );
}

/**
 * @param {LostBroker} lost
 * @returns {Row}
 */
function lostRow(lost) {
  const who = [html("b", {}, brokerLink(lost.name)), detail(role(lost.id))];
  const since = detail(phrase("Removed {0}", ago(lost.sinceMillis)));
  return {
    key: JSON.stringify(lost),
    cells: [
      who,
      [codeBadge("lost"), since],
      name(lost.address),
      lost.cluster ? name(lost.cluster) : "–",
      "–",
      "–",
      "–",
    ],
  };
}

/**
 * @param {BrokersReply} reply
 * @param {Localized} otherwise
 */
function noBrokers(reply, otherwise) {
  return empty(
    reply.total + reply.lost.total === 0 && !current().choices.cluster
      ? t("No broker is registered. Set a broker's namesrvAddr to all members.")
      : otherwise,
  );
}

/** @param {BrokersReply} reply */
function stateFilters(reply) {
  const chosen = current().choices.state ?? "";
  /** @type {(state: string, count: number, text: Localized) => Element} */
  const filter = (state, count, text) => tab(linkWith({ state, limit: "" }), state === chosen, text, count);
  return html(
    "nav.tabs",
    { "aria-label": t("States") },
    filter("", reply.total + reply.lost.total, t("All")),
    byStates(reply).map(({ key, count, text }) => filter(key, count, text)),
  );
}

/** @param {BrokerRow} row */
function key(row) {
  return `${row.broker?.id} ${row.replica?.id} ${row.name}`;
}

/** @param {BrokerRow} row */
function identity(row) {
  const replica = row.replica && row.replica.id !== row.broker?.id && t("replica {0}", String(row.replica.id));
  const words = listed([row.broker && role(row.broker.id), replica]);
  return [html("b", {}, brokerLink(row.name)), words !== "" && detail(words)];
}

/** @param {number} brokerId */
function role(brokerId) {
  return brokerId === 0 ? t("master") : t("slave {0}", String(brokerId));
}

/**
 * @param {BrokerRow} row
 * @returns {Content[]}
 */
function unregistered({ replica }) {
  return [replica ? name(replica.address) : "–", replica ? name(replica.cluster) : "–", "–", "–", "–"];
}

/** @param {BrokerRow} row */
function state({ states, broker, mask }) {
  return [
    states.map((each) => badge(toneOf(each), label(each), verbatim(`${each}: ${t(STATES[each])}`))),
    broker?.fenced && [fence(broker), closedTopics(broker)],
    mask && detail(phrase(mask.drained ? "Drained {0}" : "Write permission wiped {0}", ago(mask.sinceMillis))),
    broker && states.includes("suspect") && detail(inEnglish(broker.notes)),
  ];
}

/** @param {Broker} broker */
function fence({ fencedSinceMillis, fenceCause, fenceReason }) {
  const cause = fenceCause === "address-silent" ? t("it is silent") : t("it seems to be gone");
  const since = phrase("Fenced {0}: ", ago(fencedSinceMillis));
  const reason = inEnglish(fenceReason);
  return isChinese() ? [detail(since, cause), detail(reason)] : detail(since, reason);
}

/** @param {Broker} broker its closedTopics is a number only for a master */
function closedTopics({ closedTopics: closed, closedTopicNames, topics }) {
  const names = closedTopicNames.map((each) => [verbatim(" "), name(each)]);
  const more = names.length > 0 && names.length < (closed ?? 0) && verbatim(" …");
  return closed !== null && detail(t("The fence closes it for {0} of its {1} topics", closed, topics), names, more);
}

/**
 * @param {Broker} broker
 * @param {string | undefined} version
 * @returns {Content[]}
 */
function registration(broker, version) {
  const skipped = broker.skippedTopics.map((topic) =>
    detail(phrase("Skipped {0}: {1}", name(topic.name), inEnglish(topic.reason))),
  );
  return [
    [
      name(broker.address),
      broker.outerAddress !== "" && detail(phrase("Outer address {0}", name(broker.outerAddress))),
      version !== undefined && detail(t("Version {0}", version)),
    ],
    [name(broker.cluster), broker.zone !== "" && detail(phrase("zone {0}", name(broker.zone)))],
    [number(broker.topics), skipped],
    lease(broker),
    broker.heardAgeMillis < 0
      ? "–"
      : [
          t("{0} ago", duration(broker.heardAgeMillis)),
          broker.heardBy !== "" && detail(t("by node {0}", broker.heardBy)),
        ],
  ];
}

/** @param {Broker} broker */
function lease({ leaseLeftMillis, heartbeatTimeoutMillis, noFenceReason }) {
  if (leaseLeftMillis < 0) {
    return "–";
  }
  const max = heartbeatTimeoutMillis || DEFAULT_LEASE_MILLIS;
  return [
    html(
      "div.lease",
      {},
      html("progress", { value: leaseLeftMillis, max, "aria-hidden": "true" }),
      duration(leaseLeftMillis),
    ),
    noFenceReason !== "" && detail(phrase("Cannot be fenced early: {0}", inEnglish(noFenceReason))),
  ];
}
