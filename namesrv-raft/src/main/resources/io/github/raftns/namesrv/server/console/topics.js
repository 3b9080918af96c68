// @ts-check
// Shows the topics that match a search, and the route and explanation of one of them.

import { html } from "./dom.js";
import { current, linkWith, withQuery } from "./location.js";
import {
  ago,
  badge,
  brokerLink,
  counted,
  detail,
  empty,
  listFooter,
  name,
  number,
  table,
  unlessFromLeader,
} from "./widgets.js";

/** @import { ExplainReply, Finding, RouteEntry, TopicsReply } from "./replies.js" */

const PERMISSION_READ = 4;
const PERMISSION_WRITE = 2;

/** @param {TopicsReply} reply */
export function topicList(reply) {
  const hidden = Boolean(current().choices.hideSystem);
  return [
    html(
      "nav.tabs",
      { "data-key": "tabs", "aria-label": "System topics" },
      html("a", { href: linkWith({ hideSystem: "" }), "aria-current": !hidden && "true" }, "All"),
      html("a", { href: linkWith({ hideSystem: "true" }), "aria-current": hidden && "true" }, "Hide system topics"),
    ),
    topicLinks(reply),
  ];
}

/** @param {string} topic */
function topicLink(topic) {
  return current().view === "topics" ? linkWith({ topic }) : withQuery("#topics", { topic });
}

/** @param {TopicsReply} reply */
function topicLinks({ total, matches, rows }) {
  const { search, topic } = current().choices;
  if (rows.length === 0) {
    return empty(
      total === 0 ? "No broker has reported a topic. " : "No topic matches. ",
      search && html("a", { href: linkWith({ topic: search }) }, "Why is there no route?"),
    );
  }
  const links = rows.map((row) =>
    html(
      "a",
      { "data-key": row.name, href: topicLink(row.name), "aria-current": row.name === topic && "true" },
      name(row.name),
      row.hasRoute ? html("span.detail", {}, counted(row.brokerNames, "broker")) : badge("bad", "no route"),
    ),
  );
  return [
    html("nav.list", { "aria-label": "Topics" }, links),
    listFooter(`${number(rows.length)} of ${counted(matches, "topic")}`, rows.length, matches > rows.length),
  ];
}

/** @param {ExplainReply} reply */
export function explanation(reply) {
  const { topic, zone, hasRoute, readable, writable, summary, route, findings, nearNames } = reply.explanation;
  const near = nearNames.map((each) => name(each, linkWith({ topic: each })));
  return [
    html("h2", {}, name(topic), html("a", { href: withQuery("#events", { topic }) }, "Its events")),
    unlessFromLeader(reply, "which knows no refused registrations"),
    html(
      "div.summary",
      { "data-key": "summary" },
      html(
        "div",
        {},
        hasRoute ? [ability(writable, "writable"), ability(readable, "readable")] : badge("bad", "no route"),
        zone !== "" && html("span.muted", {}, "for a client in zone ", name(zone)),
      ),
      html("p", {}, summary),
      near.length > 0 && html("p.names", {}, html("span", {}, "Did you mean"), near),
    ),
    findings.map(finding),
    route.length > 0 &&
      table(
        ["Broker", "Cluster", "Master", "Read queues", "Write queues", "Permission"],
        route.toSorted((one, other) => one.broker.localeCompare(other.broker, "en", { numeric: true })).map(routeRow),
      ),
  ];
}

/**
 * @param {boolean} able
 * @param {string} adjective
 */
function ability(able, adjective) {
  return able ? badge("good", adjective) : badge("bad", `not ${adjective}`);
}

/** @param {Finding} found */
function finding(found) {
  return html(
    "div.finding",
    { "data-key": `${found.cause} ${found.broker}` },
    html(
      "div.heading",
      {},
      badge("warn", found.cause),
      found.broker !== "" && html("b", {}, brokerLink(found.broker)),
      detail(found.timeMillis > 0 && ago(found.timeMillis), found.requester !== "" && [" by ", name(found.requester)]),
    ),
    html("p", {}, found.detail),
    found.advice !== "" && html("p.muted", {}, found.advice),
  );
}

/** @param {RouteEntry} entry */
function routeRow(entry) {
  const rights = [entry.permission & PERMISSION_READ && "read", entry.permission & PERMISSION_WRITE && "write"];
  return {
    key: entry.broker,
    cells: [
      brokerLink(entry.broker),
      name(entry.cluster),
      [
        entry.masterAddress ? name(entry.masterAddress) : badge("bad", "none"),
        entry.masterFenced && [" ", badge("bad", "fenced")],
      ],
      number(entry.readQueues),
      number(entry.writeQueues),
      rights.filter(Boolean).join(", ") || "none",
    ],
  };
}
