// @ts-check
// Shows the topics that match a search, and the route and explanation of one of them.

import { codeBadge, explained } from "./codes.js";
import { html } from "./dom.js";
import { listed, number, phrase, t } from "./language.js";
import { current, linkWith, withQuery } from "./location.js";
import {
  ago,
  badge,
  brokerLink,
  caller,
  detail,
  empty,
  inEnglish,
  listFooter,
  name,
  notice,
  table,
  tile,
  unlessFromLeader,
} from "./widgets.js";

/** @import { Localized } from "./dom.js" */
/** @import { ExplainReply, Finding, RouteEntry, TopicsReply, UnroutedReply } from "./replies.js" */
/** @import { Row } from "./widgets.js" */

const PERMISSION_READ = 4;
const PERMISSION_WRITE = 2;

const TABS = {
  applications: { hideSystem: "", unrouted: "" },
  all: { hideSystem: "false", unrouted: "" },
  unrouted: { hideSystem: "", unrouted: "true" },
};

/** @param {UnroutedReply} reply */
export function routeTile({ withoutRoute, withoutMaster, closed }) {
  const unwritable = withoutMaster + closed;
  const title = t("Topics without a route");
  if (withoutRoute + unwritable === 0) {
    return tile(title, number(0), "plain", t("No topic is closed to producers"));
  }
  /** @type {(text: Localized) => Element} */
  const link = (text) => html("a", { href: withQuery("#topics", TABS.unrouted) }, text);
  if (withoutRoute === 0) {
    return tile(t("Topics that nobody can send to"), number(unwritable), "warn", link(t("See which, and why")));
  }
  const others = t("{0} {0:has|have} a route that nobody can send to", unwritable);
  return tile(title, number(withoutRoute), "bad", link(unwritable > 0 ? others : t("See which, and why")));
}

/** @param {TopicsReply} reply */
export function topicList(reply) {
  const { view, choices } = current();
  const ofTable = choices.hideSystem === "false" ? TABS.all : TABS.applications;
  const chosen = choices.unrouted ? TABS.unrouted : ofTable;
  /** @type {(changes: typeof chosen, text: Localized) => Element} */
  const tab = (changes, text) =>
    html("a", { href: linkWith(changes), "aria-current": changes === chosen && "true" }, text);
  const { hidden, unnamed = 0 } = reply;
  return [
    html(
      "nav.tabs",
      { "data-key": "tabs", "aria-label": t("Kinds of topic") },
      tab(TABS.applications, t("Application")),
      tab(TABS.all, t("All")),
      view === "topics" && tab(TABS.unrouted, t("Need attention")),
    ),
    reply.rows.length > 0 ? topicLinks(reply) : unnamed === 0 && noTopics(reply),
    hidden > 0 &&
      html("footer", {}, html("a", { href: linkWith(TABS.all) }, t("Show {0} system {0:topic|topics}", hidden))),
    unnamed > 0 &&
      notice(
        "warn",
        t(
          "{0} {0:topic|topics} without a route cannot be listed, because an event keeps only 16 names. Type a name and press Enter to check it.",
          unnamed,
        ),
      ),
  ];
}

/** @param {TopicsReply} reply */
function noTopics({ total, hidden }) {
  const { search, unrouted } = current().choices;
  if (hidden > 0) {
    return empty(t("Only system topics match."));
  }
  return empty(
    total === 0 ? t("No broker has reported a topic. ") : t("No topic matches. "),
    Boolean(search) && !unrouted && html("a", { href: linkWith({ topic: search }) }, t("Why is there no route?")),
  );
}

/** @param {string} topic */
function topicLink(topic) {
  return current().view === "topics" ? linkWith({ topic }) : withQuery("#topics", { topic });
}

/** @param {TopicsReply} reply */
function topicLinks({ matches, rows }) {
  const { topic, unrouted } = current().choices;
  const routed = (/** @type {number} */ brokerNames) =>
    unrouted ? badge("warn", t("not writable")) : html("span.detail", {}, t("{0} {0:broker|brokers}", brokerNames));
  const links = rows.map((row) =>
    html(
      "a",
      { "data-key": row.name, href: topicLink(row.name), "aria-current": row.name === topic && "true" },
      name(row.name),
      row.hasRoute ? routed(row.brokerNames) : badge("bad", t("no route")),
    ),
  );
  return [
    html("nav.list", { "aria-label": t("Topics") }, links),
    listFooter(t("{0} of {1} {1:topic|topics}", rows.length, matches), rows.length, matches > rows.length),
  ];
}

/** @param {ExplainReply} reply */
export function explanation(reply) {
  const { topic, zone, hasRoute, readable, writable, summary, route, findings, nearNames, orderMark, unordered } =
    reply.explanation;
  const near = nearNames.map((each) => name(each, linkWith({ topic: each })));
  return [
    html("h2", {}, name(topic), html("a", { href: withQuery("#events", { topic }) }, t("Its events"))),
    unlessFromLeader(reply, t("which knows no refused registrations")),
    html(
      "div.summary",
      { "data-key": "summary" },
      html(
        "div",
        {},
        hasRoute ? abilities(writable, readable) : badge("bad", t("no route")),
        orderMark !== "" && badge("good", t("ordered ({0})", orderMark)),
        unordered && badge("good", t("unordered")),
        zone !== "" && html("span.muted", {}, phrase("for a client in zone {0}", name(zone))),
      ),
      html("div", {}, explained(hasRoute ? routeCode(writable, readable) : "no-route", summary)),
      near.length > 0 && html("p.names", {}, html("span", {}, t("Did you mean")), near),
    ),
    findings.map(finding),
    route.length > 0 &&
      table(
        [t("Broker"), t("Cluster"), t("Master"), t("Read queues"), t("Write queues"), t("Permission")],
        route.toSorted((one, other) => one.broker.localeCompare(other.broker, "en", { numeric: true })).map(routeRow),
      ),
  ];
}

/**
 * @param {boolean} writable
 * @param {boolean} readable
 */
function abilities(writable, readable) {
  return [
    writable ? badge("good", t("writable")) : badge("bad", t("not writable")),
    readable ? badge("good", t("readable")) : badge("bad", t("not readable")),
  ];
}

/**
 * Derives a code for the summary of a route, because the node sends none.
 *
 * @param {boolean} writable
 * @param {boolean} readable
 */
function routeCode(writable, readable) {
  if (writable) {
    return readable ? "route-usable" : "route-write-only";
  }
  return readable ? "route-read-only" : "route-unusable";
}

/** @param {Finding} found */
function finding(found) {
  return html(
    "div.finding",
    { "data-key": `${found.cause} ${found.broker}` },
    html(
      "div.heading",
      {},
      codeBadge(found.cause),
      found.broker !== "" && html("b", {}, brokerLink(found.broker)),
      detail(
        found.timeMillis > 0 && ago(found.timeMillis),
        found.requester !== "" && phrase(" by {0}", caller(found.requester)),
      ),
    ),
    html("div", {}, explained(found.cause, found.detail)),
    found.advice !== "" && html("p.muted.advice", {}, inEnglish(found.advice)),
  );
}

/**
 * @param {RouteEntry} entry
 * @returns {Row}
 */
function routeRow(entry) {
  const rights = [
    (entry.permission & PERMISSION_READ) > 0 && t("read"),
    (entry.permission & PERMISSION_WRITE) > 0 && t("write"),
  ];
  return {
    key: entry.broker,
    cells: [
      brokerLink(entry.broker),
      name(entry.cluster),
      [
        entry.masterAddress ? name(entry.masterAddress) : badge("bad", t("none")),
        entry.masterFenced && [" ", codeBadge("fenced")],
      ],
      number(entry.readQueues),
      number(entry.writeQueues),
      listed(rights) || t("none"),
    ],
  };
}
