// @ts-check
// Shows the history of changes, newest first.

import { html } from "./dom.js";
import { current, withQuery } from "./location.js";
import {
  ago,
  badge,
  brokerLink,
  counted,
  dateTime,
  detail,
  empty,
  listFooter,
  name,
  number,
  table,
  unlessFromLeader,
} from "./widgets.js";

/** @import { ClusterEvent, EventsReply } from "./replies.js" */
/** @import { Tone } from "./widgets.js" */

const TOPICS_SHOWN = 5;

/** @type {Record<string, Tone>} */
const TONES = {
  "broker-registered": "good",
  "broker-unfenced": "good",
  "write-restored": "good",
  "broker-expired": "bad",
  "broker-fenced": "bad",
  "broker-unregistered": "warn",
  "broker-drained": "warn",
  "write-wiped": "warn",
  "topic-deleted": "warn",
  "topics-dropped": "warn",
  "membership-changed": "info",
};

/** @param {EventsReply} reply */
export function eventList(reply) {
  const { broker, topic } = current().choices;
  const rows = reply.page.events.toReversed().map((event) => ({
    key: String(event.sequence),
    cells: [
      [html("time", {}, dateTime(event.timeMillis)), detail(ago(event.timeMillis))],
      kind(event),
      event.broker ? brokerLink(event.broker) : "–",
      [html("div.sentence", {}, withoutTopicList(event)), topics(event)],
      event.requester ? name(event.requester) : "–",
    ],
  }));
  return [
    unlessFromLeader(reply, "which may be behind"),
    rows.length > 0
      ? [
          table(["Time", "Event", "Broker", "What happened", "Requested by"], rows),
          listFooter(`The latest ${counted(rows.length, "event")}`, rows.length, reply.page.more),
        ]
      : empty(broker || topic ? "No event matches. A filter must be a whole name." : "Nothing has happened yet."),
  ];
}

/** @param {EventsReply} reply */
export function latestEvents({ page }) {
  const rows = page.events.toReversed().map((event) => ({
    key: String(event.sequence),
    cells: [
      ago(event.timeMillis),
      kind(event),
      html("div.brief", {}, name(event.broker || event.topics[0] || event.detail)),
    ],
  }));
  return rows.length > 0 ? table(["When", "Event", "About"], rows) : empty("Nothing has happened yet.");
}

/** @param {EventsReply} reply with the events of one broker name */
export function eventSentences({ page }) {
  const rows = page.events.toReversed().map((event) => ({
    key: String(event.sequence),
    cells: [[kind(event), detail(ago(event.timeMillis))], html("div.sentence", {}, event.detail)],
  }));
  return rows.length > 0 ? table(["Event", "What happened"], rows) : empty("No event names this broker.");
}

/** @param {ClusterEvent} event */
function kind(event) {
  return badge(TONES[event.kind] ?? "plain", event.kind);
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
  return links.length > 0 && html("div.detail.names", {}, links, others > 0 && `and ${number(others)} more`);
}
