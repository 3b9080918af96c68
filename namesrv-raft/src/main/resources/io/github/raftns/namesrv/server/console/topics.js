// @ts-check
// Shows the topics that match a search, and the route and explanation of one of them.

import { codeBadge, explained, label } from "./codes.js";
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
  rowsLink,
  tab,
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
  applications: { hideSystem: "", unrouted: "", after: "" },
  all: { hideSystem: "false", unrouted: "", after: "" },
  unrouted: { hideSystem: "", unrouted: "true", after: "" },
};

/** @param {number} count */
export function topicTile(count) {
  return tile(
    t("Topics"),
    number(count),
    "plain",
    html("a", { href: withQuery("#topics", TABS.all) }, t("With system topics")),
  );
}

/** @param {UnroutedReply} reply */
export function routeTile({ withoutRoute, withoutMaster, closed }) {
  const unwritable = withoutMaster + closed;
  const title = t("Topics that nobody can send to");
  if (withoutRoute + unwritable === 0) {
    return tile(title, number(0), "plain", t("No topic has lost its route or is closed"));
  }
  const kinds = listed([
    withoutRoute > 0 && t("{0} without a route", withoutRoute),
    unwritable > 0 && t("{0} without a writable broker", unwritable),
  ]);
  const link = html("a", { href: withQuery("#topics", TABS.unrouted) }, kinds);
  return tile(title, number(withoutRoute + unwritable), withoutRoute > 0 ? "bad" : "warn", link);
}

/**
 * @param {TopicsReply} reply
 * @param {TopicsReply} [other] the reply for the other tabs, which gives their counts
 */
export function topicList(reply, other) {
  const { hidden, unnamed = 0 } = reply;
  return [
    topicTabs(other ? [reply, other] : [reply]),
    unnamed > 0 &&
      notice(
        "warn",
        t(
          "{0} {0:topic|topics} without a route cannot be listed, because a broker left before the upgrade was finalized or the room for such names ran out. Type a name and press Enter to check it.",
          unnamed,
        ),
      ),
    reply.rows.length > 0 ? topicLinks(reply) : unnamed === 0 && noTopics(reply),
    hidden > 0 && html("footer", {}, rowsLink(TABS.all, 0, t("Show {0} system {0:topic|topics}", hidden))),
  ];
}

/** @param {TopicsReply[]} replies of which only that of api/unrouted has the field unnamed */
function topicTabs(replies) {
  const { view, choices } = current();
  const ofTable = choices.hideSystem === "false" ? TABS.all : TABS.applications;
  const chosen = choices.unrouted ? TABS.unrouted : ofTable;
  const known = replies.find(({ unnamed }) => unnamed === undefined);
  const troubled = replies.find(({ unnamed }) => unnamed !== undefined);
  const unnamed = choices.search ? 0 : (troubled?.unnamed ?? 0);
  /** @type {(changes: typeof chosen, text: Localized, count: number | undefined) => Element} */
  const kind = (changes, text, count) => tab(linkWith(changes), changes === chosen, text, count);
  return html(
    "nav.tabs",
    { "data-key": "tabs", "aria-label": t("Kinds of topic") },
    kind(TABS.applications, t("Application"), known && known.matches + known.hidden - known.system),
    kind(TABS.all, t("All"), known && known.matches + known.hidden),
    view === "topics" && kind(TABS.unrouted, t("Need attention"), troubled && troubled.matches + unnamed),
  );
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
function topicLinks({ matches, rows, next }) {
  const { topic } = current().choices;
  const routed = (/** @type {TopicsReply["rows"][number]} */ { writable, brokerNames }) =>
    writable ? html("span.detail", {}, t("{0} {0:broker|brokers}", brokerNames)) : badge("warn", t("not writable"));
  const links = rows.map((row) =>
    html(
      "a",
      { "data-key": row.name, href: topicLink(row.name), "aria-current": row.name === topic && "true" },
      name(row.name),
      row.hasRoute ? routed(row) : badge("bad", t("no route")),
    ),
  );
  return [
    html("nav.list", { "aria-label": t("Topics") }, links),
    listFooter(t("{0} of {1} {1:topic|topics}", rows.length, matches), rows.length, next !== null, next),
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
      permission(entry),
    ],
  };
}

/**
 * A route may give a permission that is of no use, because the master is silent or gone.
 *
 * @param {RouteEntry} entry
 */
function permission({ permission: bits, masterAddress, masterFenced }) {
  const writes = (bits & PERMISSION_WRITE) > 0;
  const rights = listed([(bits & PERMISSION_READ) > 0 && t("read"), writes && t("write")]) || t("none");
  if (masterFenced || (writes && !masterAddress)) {
    const why = masterFenced ? t("no answer") : label("no-master");
    return [badge("bad", why), detail(t("The route still says: {0}", rights))];
  }
  return rights;
}
