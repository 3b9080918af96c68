// @ts-check
// Knows whether what the page shows is current, and until when it was.

/** @import { NodeReply } from "./replies.js" */

/** A node may still name a leader that it no longer hears, or has not caught up with. */
const LEADER_AGE_MILLIS_MAX = 5000;

let stale = false;
/** @type {number | undefined} */
let currentAtMillis;

/** @param {NodeReply | undefined} node undefined if it does not answer */
export function noteFreshness(node) {
  const age = node?.leaderAgeMillis ?? -1;
  stale = !node?.leader || age < 0 || age > LEADER_AGE_MILLIS_MAX;
  if (node && age >= 0) {
    currentAtMillis = node.timeMillis - age;
  }
  document.body.classList.toggle("stale", stale);
  document.body.classList.toggle("silent", !node);
}

/** Returns whether the node does not answer, does not serve, or has no contact with a leader. */
export function isStale() {
  return stale;
}

/** Returns when the node was last known to be in contact with a leader, by its clock. It is undefined if never. */
export function lastCurrentMillis() {
  return currentAtMillis;
}
