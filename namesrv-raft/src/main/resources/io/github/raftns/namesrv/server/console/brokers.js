// @ts-check
// Shows brokers with their states and leases.

import { html } from "./dom.js";
import { current, linkWith, withQuery } from "./location.js";
import {
  ago,
  badge,
  brokerLink,
  counted,
  detail,
  duration,
  empty,
  listFooter,
  name,
  number,
  table,
  tile,
  unlessFromLeader,
} from "./widgets.js";

/** @import { Broker, BrokerRow, BrokersReply, BrokerState } from "./replies.js" */
/** @import { Tone } from "./widgets.js" */

/** @type {Record<BrokerState, {tone: Tone, meaning: string}>} */
const STATES = {
  live: { tone: "good", meaning: "In the routes, and not suspected" },
  suspect: { tone: "warn", meaning: "Still in the routes, but the leader doubts that it is alive" },
  fenced: { tone: "bad", meaning: "Registered, but its traffic goes to other brokers until it is heard again" },
  "no-master": { tone: "bad", meaning: "A slave whose master is not in the routes" },
  drained: { tone: "warn", meaning: "Not writable until it is undrained" },
  wiped: { tone: "warn", meaning: "Not writable until the permission is restored or the master restarts" },
  absent: { tone: "plain", meaning: "The name is drained or wiped, and has no registered broker" },
  down: { tone: "bad", meaning: "A replica of a failover group that is not registered and sends no heartbeats" },
  starting: { tone: "warn", meaning: "A replica of a failover group that runs, but is not registered" },
};
const STATE_NAMES = /** @type {BrokerState[]} */ (Object.keys(STATES));

/** @type {BrokerState[]} The most urgent comes first. */
export const ATTENTION_STATES = ["down", "fenced", "no-master", "starting", "suspect", "wiped", "drained", "absent"];
const ATTENTION_ROWS = 4;

/** The lease of a broker that asks for none. */
const DEFAULT_LEASE_MILLIS = 120_000;

/** @param {BrokersReply} reply */
export function brokerTile({ total, counts }) {
  const present = STATE_NAMES.filter((state) => counts[state] > 0);
  const summary = present.map((state) => `${number(counts[state])} ${state}`).join(", ");
  return tile("Brokers", number(total - counts.absent), "plain", summary || "None is registered");
}

/** @param {BrokersReply} reply */
export function brokerList(reply) {
  const { rows } = reply;
  return [
    stateFilters(reply),
    unlessFromLeader(reply, "which knows no leases"),
    rows.length > 0
      ? [
          brokerTable(rows),
          listFooter(
            `${number(rows.length)} of ${counted(reply.matches, "broker")}`,
            rows.length,
            reply.matches > rows.length,
          ),
        ]
      : noBrokers(reply, "No broker matches."),
  ];
}

/** @param {BrokersReply} reply with the brokers of one name */
export function brokerMembers(reply) {
  return [
    unlessFromLeader(reply, "which knows no leases"),
    reply.rows.length > 0 ? brokerTable(reply.rows) : empty("No broker of this name is registered."),
  ];
}

/** @param {BrokerRow[]} rows */
function brokerTable(rows) {
  return table(
    ["Broker", "State", "Address", "Cluster", "Topics", "Lease left", "Last heard"],
    rows.map((row) => ({
      key: key(row),
      cells: [identity(row), state(row), ...(row.broker ? registration(row.broker) : unregistered(row))],
    })),
  );
}

/** @param {BrokersReply} reply with the brokers that are not simply live */
export function attentionList(reply) {
  const rank = (/** @type {BrokerRow} */ row) => ATTENTION_STATES.findIndex((each) => row.states.includes(each));
  const rows = reply.rows
    .toSorted((one, other) => rank(one) - rank(other))
    .slice(0, ATTENTION_ROWS)
    .map((row) => ({ key: key(row), cells: [identity(row), state(row)] }));
  const all = withQuery("#brokers", { state: ATTENTION_STATES.join(",") });
  return [
    unlessFromLeader(reply, "which probes no brokers"),
    rows.length > 0 ? table(["Broker", "State"], rows) : noBrokers(reply, "All registered brokers are live."),
    reply.matches > rows.length && html("footer", {}, html("a", { href: all }, `Show all ${number(reply.matches)}`)),
  ];
}

/**
 * @param {BrokersReply} reply
 * @param {string} otherwise
 */
function noBrokers(reply, otherwise) {
  return empty(reply.total === 0 ? "No broker is registered. Set a broker's namesrvAddr to all members." : otherwise);
}

/** @param {BrokersReply} reply */
function stateFilters({ total, counts }) {
  const chosen = (current().choices.state ?? "").split(",");
  /** @type {(state: string, count: number, title: string) => Element} */
  const filter = (state, count, title) =>
    html(
      "a",
      { href: linkWith({ state, limit: "" }), title, "aria-current": chosen.includes(state) && "true" },
      `${state || "all"} `,
      html("span.count", {}, number(count)),
    );
  return html(
    "nav.tabs",
    { "aria-label": "States" },
    filter("", total, "Every state"),
    STATE_NAMES.map((state) => filter(state, counts[state], STATES[state].meaning)),
  );
}

/** @param {BrokerRow} row */
function key(row) {
  return `${row.broker?.id} ${row.replica?.id} ${row.name}`;
}

/** @param {BrokerRow} row */
function identity(row) {
  const role = row.broker && (row.broker.id === 0 ? "master" : `slave ${row.broker.id}`);
  const replica = row.replica && row.replica.id !== row.broker?.id && `replica ${row.replica.id}`;
  const words = [role, replica].filter(Boolean).join(", ");
  return [html("b", {}, brokerLink(row.name)), words !== "" && detail(words)];
}

/** @param {BrokerRow} row */
function unregistered({ replica }) {
  return [replica ? name(replica.address) : "–", replica ? name(replica.cluster) : "–", "–", "–", "–"];
}

/** @param {BrokerRow} row */
function state({ states, broker, mask }) {
  return [
    states.map((each) => html("span", { title: STATES[each].meaning }, badge(STATES[each].tone, each))),
    broker?.fenced && detail("Fenced ", ago(broker.fencedSinceMillis), broker.fenceReason && `: ${broker.fenceReason}`),
    mask && detail(mask.drained ? "Drained " : "Write permission wiped ", ago(mask.sinceMillis)),
    states.includes("suspect") && detail(broker?.notes),
  ];
}

/** @param {Broker} broker */
function registration(broker) {
  const skipped = broker.skippedTopics.map((topic) => detail("Skipped ", name(topic.name), `: ${topic.reason}`));
  return [
    name(broker.address),
    [name(broker.cluster), broker.zone !== "" && detail("zone ", name(broker.zone))],
    [number(broker.topics), skipped],
    lease(broker),
    broker.heardAgeMillis < 0
      ? "–"
      : [`${duration(broker.heardAgeMillis)} ago`, broker.heardBy !== "" && detail(`by node ${broker.heardBy}`)],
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
    noFenceReason !== "" && detail(`Cannot be fenced early: ${noFenceReason}`),
  ];
}
