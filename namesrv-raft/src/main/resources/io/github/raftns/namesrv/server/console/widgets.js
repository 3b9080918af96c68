// @ts-check
// Formats values and builds the small parts that several views share.

import { html, printable, verbatim } from "./dom.js";
import { number, t } from "./language.js";
import { linkWith, withQuery } from "./location.js";

/** @import { Content, Localized } from "./dom.js" */
/** @import { Choices } from "./location.js" */
/** @import { Source } from "./replies.js" */
/** @typedef {"good" | "warn" | "bad" | "info" | "plain"} Tone */
/** @typedef {{key: string, cells: Content[]}} Row */

export const ROWS_AT_FIRST = 50;
export const ROWS_MAX = 1000;

/** A longer name may be cut off in a table, so it also gets a tooltip. */
const SHORT_NAME_LENGTH = 24;

/** Finds word starts in a name like RMQ_SYS_TRACE_TOPIC or OrderEvents. Browsers would wrap it only at hyphens. */
const WORD_START = /(?<=.[_%|:])(?=[A-Za-z0-9])|(?<=[a-z][.]?)(?=[A-Z])|(?<=[.])(?=[a-z])/;

/** How far the node's clock is ahead of the browser's. */
let clockOffsetMillis = 0;

/** @param {number} millis */
export function setNodeTime(millis) {
  clockOffsetMillis = millis - Date.now();
}

/** @param {number} millis */
export function duration(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  if (seconds <= 120) {
    return t("{0} s", seconds);
  }
  if (seconds < 2 * 3600) {
    return t("{0} min", Math.floor(seconds / 60));
  }
  return seconds < 48 * 3600 ? t("{0} h", Math.floor(seconds / 3600)) : t("{0} days", Math.floor(seconds / 86_400));
}

/**
 * Returns the local date and time in the order of ISO 8601, which is how Swedish writes them, with the zone.
 *
 * @param {number} millis
 */
export function dateTime(millis) {
  return verbatim(new Date(millis).toLocaleString("sv-SE", { timeZoneName: "shortOffset" }).replace("GMT", "UTC"));
}

/** @param {number} millis by the cluster's clock */
export function ago(millis) {
  return html("time", { title: dateTime(millis) }, t("{0} ago", duration(Date.now() + clockOffsetMillis - millis)));
}

/**
 * Shows a user-chosen name with its spaces preserved, isolated from the writing direction of the text around it.
 *
 * @param {string} text
 * @param {string} [href] makes it a link
 */
export function name(text, href) {
  const words = text.split(WORD_START).map((word, at) => [at > 0 && html("wbr", {}), verbatim(word)]);
  const isolated = html("bdi.name", { dir: "ltr", title: text.length > SHORT_NAME_LENGTH && printable(text) }, words);
  return href ? html("a", { href }, isolated) : isolated;
}

/** @param {string} broker */
export function brokerLink(broker) {
  return name(broker, withQuery("#broker", { name: broker }));
}

/**
 * Shows a text from the node, which is always in English.
 *
 * @param {string} text
 */
export function inEnglish(text) {
  return html("span", { lang: "en" }, verbatim(text));
}

/**
 * @param {Tone} tone
 * @param {Content} text
 * @param {Localized} [tooltip]
 */
export function badge(tone, text, tooltip) {
  return html(`span.badge.${tone}`, { title: tooltip ?? false }, text);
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
 * @param {Localized} label
 * @param {Localized} value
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
 * @param {Localized} consequence
 */
export function unlessFromLeader(source, consequence) {
  return (
    !source.fromLeader &&
    notice("warn", t("No leader answers. This is from node {0}, {1}.", source.answeredBy, consequence))
  );
}

/**
 * @param {Localized[]} headings
 * @param {Row[]} rows
 */
export function table(headings, rows) {
  const head = headings.map((heading) => html("th", { scope: "col" }, heading));
  const body = rows.map(({ key, cells }) =>
    html(
      "tr",
      { "data-key": key, tabindex: -1 },
      cells.map((cell, at) => html("td", { "data-heading": headings[at] }, cell)),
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
 * @param {Localized} summary
 * @param {number} shown
 * @param {boolean} hasMore
 * @param {string | null} [next] the name after which the next page begins, if the list has pages
 */
export function listFooter(summary, shown, hasMore, next) {
  const beyond = next ? rowsLink({ after: next }, 0, t("Next page")) : t("Narrow the search to see the rest.");
  const limit = String(Math.min(ROWS_MAX, 4 * shown));
  const more = shown < ROWS_MAX ? rowsLink({ limit }, shown, t("Show more")) : beyond;
  return html("footer", {}, html("span", {}, summary), hasMore && more);
}

/**
 * Returns a link that brings other rows into its list.
 *
 * @param {Choices} changes
 * @param {number} firstNewRow the position of the row that then gets the focus
 * @param {Localized} text
 */
export function rowsLink(changes, firstNewRow, text) {
  return html("a", { href: linkWith(changes), "data-first-new-row": firstNewRow }, text);
}

/**
 * @param {string} href
 * @param {boolean} isChosen
 * @param {Localized} text
 * @param {number | undefined} count
 */
export function tab(href, isChosen, text, count) {
  const shownCount = count !== undefined && html("span.count", {}, number(count));
  return html("a", { href, "aria-current": isChosen && "true" }, text, " ", shownCount);
}

/** What a node sends in place of a caller's address until the reader has logged in. */
const HIDDEN = "hidden";

/** @param {string} address of a client, or the requester of a change */
export function caller(address) {
  return address === HIDDEN
    ? html("a", { href: "login", title: t("Callers' addresses need the admin token") }, t("Log in to see"))
    : name(address);
}
