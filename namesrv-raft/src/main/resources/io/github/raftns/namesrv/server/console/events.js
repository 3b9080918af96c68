// @ts-check
// Shows the history of changes, newest first.

import { codeBadge, explained } from "./codes.js";
import { html } from "./dom.js";
import { phrase, t } from "./language.js";
import { current, withQuery } from "./location.js";
import {
  ago,
  brokerLink,
  caller,
  dateTime,
  detail,
  empty,
  listFooter,
  name,
  notice,
  table,
  unlessFromLeader,
} from "./widgets.js";

/** @import { Content } from "./dom.js" */
/** @import { ClusterEvent, EventsReply } from "./replies.js" */
/** @import { Row } from "./widgets.js" */

const TOPICS_SHOWN = 5;

/** @param {EventsReply} reply */
export function eventList(reply) {
  const { broker, topic } = current().choices;
  /** @type {Row[]} */
  const rows = reply.page.events.toReversed().map((event) => ({
    key: String(event.sequence),
    cells: [
      [html("time", {}, dateTime(event.timeMillis)), detail(ago(event.timeMillis))],
      codeBadge(event.kind),
      event.broker ? brokerLink(event.broker) : "–",
      [html("div.sentence", {}, explained(event.kind, withoutTopicList(event))), topics(event)],
      requester(event),
    ],
  }));
  return [
    unlessFromLeader(reply, t("which may be behind")),
    rows.length > 0
      ? [
          table([t("Time"), t("Event"), t("Broker"), t("What happened"), t("Requested by")], rows),
          listFooter(t("The latest {0} {0:event|events}", rows.length), rows.length, reply.page.more),
        ]
      : empty(broker || topic ? t("No event matches. A filter must be a whole name.") : t("Nothing has happened yet.")),
  ];
}

/** @param {EventsReply} reply */
export function latestEvents({ page }) {
  const rows = page.events.toReversed().map((event) => ({
    key: String(event.sequence),
    cells: [
      ago(event.timeMillis),
      codeBadge(event.kind),
      html("div.brief", {}, name(event.broker || event.topics[0] || event.detail)),
    ],
  }));
  return rows.length > 0 ? table([t("When"), t("Event"), t("About")], rows) : empty(t("Nothing has happened yet."));
}

/** @param {EventsReply} reply with the events of one broker name */
export function eventSentences({ page }) {
  const rows = page.events.toReversed().map((event) => ({
    key: String(event.sequence),
    cells: [
      [codeBadge(event.kind), detail(ago(event.timeMillis))],
      html("div.sentence", {}, explained(event.kind, event.detail)),
      requester(event),
    ],
  }));
  return rows.length > 0
    ? table([t("Event"), t("What happened"), t("Requested by")], rows)
    : empty(t("No event names this broker."));
}

/** @param {EventsReply} reply with the events of a broker name that is drained or wiped */
export function maskNotice({ page }) {
  const event = page.events.findLast(({ kind }) => kind === "broker-drained" || kind === "write-wiped");
  if (!event) {
    return undefined;
  }
  const what = event.kind === "write-wiped" ? "Write permission wiped {0}" : "Drained {0}";
  return notice("warn", phrase(what, ago(event.timeMillis)), phrase(" by {0}", caller(event.requester)));
}

/**
 * @param {ClusterEvent} event
 * @returns {Content}
 */
function requester(event) {
  return event.requester ? caller(event.requester) : "–";
}

/**
 * The sentence names the first three topics, which the links below it would repeat.
 *
 * @param {ClusterEvent} event
 */
function withoutTopicList({ detail, topics, topicCount }) {
  const others = topicCount > 3 ? ` and ${topicCount - 3} more` : "";
  return detail.replace(` (${topics.slice(0, 3).join(", ")}${others})`, "");
}

/** @param {ClusterEvent} event */
function topics(event) {
  const shown = event.topics.slice(0, TOPICS_SHOWN);
  const links = shown.map((topic) => name(topic, withQuery("#topics", { topic })));
  const others = event.topicCount - shown.length;
  return links.length > 0 && html("div.detail.names", {}, links, others > 0 && t("and {0} more", others));
}
