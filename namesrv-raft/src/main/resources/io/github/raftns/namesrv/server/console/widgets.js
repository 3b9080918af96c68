// @ts-check
// Formats values and builds the small parts that several views share.

import { html, printable } from "./dom.js";
import { linkWith, withQuery } from "./location.js";

/** @import { Content } from "./dom.js" */
/** @import { Source } from "./replies.js" */
/** @typedef {"good" | "warn" | "bad" | "info" | "plain"} Tone */

export const ROWS_AT_FIRST = 50;
const ROWS_MAX = 1000;

/** A longer name may be cut off in a table, so it also gets a tooltip. */
const SHORT_NAME_LENGTH = 24;

/** How far the node's clock is ahead of the browser's. */
let clockOffsetMillis = 0;

/** @param {number} millis */
export function setNodeTime(millis) {
  clockOffsetMillis = millis - Date.now();
}

/** @param {number} value */
export function number(value) {
  return value.toLocaleString("en-US", { maximumFractionDigits: value < 100 ? 1 : 0 });
}

/**
 * @param {number} value
 * @param {string} noun in the singular
 */
export function counted(value, noun) {
  return `${number(value)} ${noun}${value === 1 ? "" : "s"}`;
}

/** @param {number} millis */
export function duration(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  if (seconds <= 120) {
    return `${seconds} s`;
  }
  if (seconds < 2 * 3600) {
    return `${Math.floor(seconds / 60)} min`;
  }
  return seconds < 48 * 3600 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} days`;
}

/**
 * Returns the local date and time in the order of ISO 8601, which is how Swedish writes them.
 *
 * @param {number} millis
 */
export function dateTime(millis) {
  return new Date(millis).toLocaleString("sv-SE");
}

/** @param {number} millis by the cluster's clock */
export function ago(millis) {
  return html("time", { title: dateTime(millis) }, `${duration(Date.now() + clockOffsetMillis - millis)} ago`);
}

/**
 * Shows a name that somebody else chose, with its spaces, and apart from the writing direction around it.
 *
 * @param {string} text
 * @param {string} [href] makes it a link
 */
export function name(text, href) {
  const isolated = html("bdi.name", { dir: "ltr", title: text.length > SHORT_NAME_LENGTH && printable(text) }, text);
  return href ? html("a", { href }, isolated) : isolated;
}

/** @param {string} broker */
export function brokerLink(broker) {
  return name(broker, withQuery("#broker", { name: broker }));
}

/**
 * @param {Tone} tone
 * @param {string} text
 */
export function badge(tone, text) {
  return html(`span.badge.${tone}`, {}, text);
}

/**
 * @param {Tone} tone
 * @param {Content[]} content
 */
export function notice(tone, ...content) {
  return html(`p.notice.${tone}`, { "data-key": "notice" }, content);
}

/** @param {Content[]} content */
export function empty(...content) {
  return html("p.empty", {}, content);
}

/** @param {Content[]} content */
export function detail(...content) {
  return html("div.detail", {}, content);
}

/**
 * @param {string} label
 * @param {string} value
 * @param {Tone} tone
 * @param {Content} explanation
 */
export function tile(label, value, tone, explanation) {
  return html(`div.tile.${tone}`, {}, html("h2", {}, label), html("strong", {}, value), detail(explanation));
}

/**
 * Says what is missing from a reply that is not the leader's.
 *
 * @param {Source} source
 * @param {string} consequence
 */
export function unlessFromLeader(source, consequence) {
  return (
    !source.fromLeader && notice("warn", `No leader answers. This is from node ${source.answeredBy}, ${consequence}.`)
  );
}

/**
 * @param {string[]} headings
 * @param {{key: string, cells: Content[]}[]} rows
 */
export function table(headings, rows) {
  const head = headings.map((heading) => html("th", { scope: "col" }, heading));
  const body = rows.map(({ key, cells }) =>
    html(
      "tr",
      { "data-key": key },
      cells.map((cell) => html("td", {}, cell)),
    ),
  );
  return html(
    "div.scroll",
    { "data-key": "table" },
    html("table", {}, html("thead", {}, html("tr", {}, head)), html("tbody", {}, body)),
  );
}

/**
 * Says how much of a list is shown, and offers more.
 *
 * @param {string} summary
 * @param {number} shown
 * @param {boolean} hasMore
 */
export function listFooter(summary, shown, hasMore) {
  const more =
    shown < ROWS_MAX
      ? html("a", { href: linkWith({ limit: String(Math.min(ROWS_MAX, 4 * shown)) }) }, "Show more")
      : "Narrow the search to see the rest.";
  return html("footer", {}, html("span", {}, summary), hasMore && more);
}
