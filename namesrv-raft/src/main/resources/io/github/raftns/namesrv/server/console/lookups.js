// @ts-check
// Shows the topics whose lookups have recently failed at the nodes.

import { html } from "./dom.js";
import { listed, number, t } from "./language.js";
import { withQuery } from "./location.js";
import { caller, detail, duration, empty, inEnglish, listFooter, name, notice, table } from "./widgets.js";

/** @import { Row } from "./widgets.js" */

/**
 * @typedef {object} FailedLookup
 * @property {string} topic
 * @property {string} likelyTopic
 * @property {number} lookups
 * @property {number} firstAgeMillis
 * @property {number} lastAgeMillis
 * @property {string[]} callers
 * @property {boolean} moreCallers
 * @property {string[]} nodes
 */
/** @typedef {{names: FailedLookup[], more: boolean, overflowed: boolean, missing: {problem: string}[]}} LookupsReply */

/** @param {string} topic */
function topicLink(topic) {
  return name(topic, withQuery("#topics", { topic }));
}

/** @param {LookupsReply} reply */
export function lookupList({ names, more, overflowed, missing }) {
  /** @type {Row[]} */
  const rows = names.map((failed) => ({
    key: failed.topic,
    cells: [
      topicLink(failed.topic),
      failed.likelyTopic ? topicLink(failed.likelyTopic) : "–",
      [number(failed.lookups), detail(t("in {0}", duration(failed.firstAgeMillis)))],
      t("{0} ago", duration(failed.lastAgeMillis)),
      html("div.names", {}, failed.callers.map(caller), failed.moreCallers && t("and others")),
      listed(failed.nodes),
    ],
  }));
  return [
    missing.length > 0 &&
      notice("warn", t("The list is incomplete: "), inEnglish(missing.map((node) => node.problem).join("; "))),
    overflowed && notice("warn", t("Callers have asked for more names than the nodes keep, so rare ones are missing.")),
    rows.length > 0
      ? [
          table([t("Asked for"), t("Likely meant"), t("Lookups"), t("Last"), t("Callers"), t("Nodes")], rows),
          listFooter(t(more ? "The first {0} {0:name|names}" : "{0} {0:name|names}", rows.length), rows.length, more),
        ]
      : empty(t("No failed lookup of the last hour matches.")),
  ];
}
