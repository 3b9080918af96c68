// @ts-check
// Shows the node's codes for states, findings and events, each in the same words and colour on every view.

import { LABELS, MEANINGS } from "./chinese.js";
import { html, verbatim } from "./dom.js";
import { isStale } from "./freshness.js";
import { isChinese, t } from "./language.js";
import { badge, detail, inEnglish } from "./widgets.js";

/** @import { Tone } from "./widgets.js" */

/** @type {[Tone, string[]][]} Any other code is plain. */
const TONES = [
  ["good", ["active", "live", "broker-registered", "broker-unfenced", "write-restored", "group-adopted"]],
  ["info", ["leader", "elected", "master-elected", "membership-changed"]],
  // members
  ["warn", ["joining", "leaving", "empty"]],
  ["bad", ["silent", "damaged", "format-1", "other-history"]],
  // brokers
  ["warn", ["suspect", "drained", "wiped", "old-wipe", "starting", "no-successor", "avoided", "unregistered"]],
  ["warn", ["no-topics", "no-outer-address", "bad-outer-address"]],
  ["bad", ["fenced", "no-master", "down", "lost", "held", "expired", "name-conflict"]],
  // topics
  ["warn", ["never-reported", "deleted", "dropped", "read-only", "not-readable", "zone-filtered", "skipped"]],
  ["warn", ["no-leader", "provisional", "order-omits-broker"]],
  ["bad", ["table-full", "order-missing-broker", "order-unusable"]],
  // events
  ["warn", ["broker-unregistered", "broker-drained", "write-wiped", "topic-deleted", "topics-dropped"]],
  ["bad", ["broker-expired", "broker-fenced", "group-held"]],
];

/** @type {Record<string, string | undefined>} Labels the codes that are unclear with spaces for their hyphens. */
const ENGLISH_LABELS = {
  "in-sync-changed": "SyncStateSet changed",
  "kv-put": "item set",
  "kv-deleted": "item deleted",
  missing: "not on every broker",
  "zone-filtered": "in another zone",
};

/**
 * @param {string} code
 * @returns {Tone}
 */
export function toneOf(code) {
  return TONES.find(([, codes]) => codes.includes(code))?.[0] ?? "plain";
}

/** @param {string} code a code from a later release has no translation, and is shown in English */
export function label(code) {
  if (code === "live" && isStale()) {
    return t("was live");
  }
  return verbatim((isChinese() ? LABELS : ENGLISH_LABELS)[code] ?? code.replaceAll("-", " "));
}

/**
 * The tooltip has the code, which is what "ns" and the docs show.
 *
 * @param {string} code
 */
export function codeBadge(code) {
  return badge(toneOf(code), label(code), verbatim(code));
}

/**
 * Shows the English sentences that the node has sent with a code. They contain addresses, reasons and commands that no
 * other field has, so the Chinese page shows them too, below the translated meaning of the code.
 *
 * @param {string} code
 * @param {string} sentences
 */
export function explained(code, sentences) {
  const meaning = isChinese() && MEANINGS[code];
  return meaning ? [html("div", {}, verbatim(meaning)), detail(inEnglish(sentences))] : inEnglish(sentences);
}
