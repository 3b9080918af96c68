// @ts-check
// Shows lost and avoided brokers, names without a master, failover groups that are held or have no successor, and old wipes.

import { html } from "./dom.js";
import { ago, badge, brokerLink, counted, listFooter, name, number, table } from "./widgets.js";

/** @import { Problem, ProblemsReply } from "./replies.js" */

/** @param {ProblemsReply} reply */
export function problemList({ total, rows }) {
  const problems = rows.map((problem) => ({
    key: JSON.stringify(problem),
    cells: [
      html("b", {}, brokerLink(problem.name)),
      badge(["old-wipe", "no-successor", "avoided"].includes(problem.kind) ? "warn" : "bad", problem.kind),
      html("div.sentence", {}, problem.detail ? [problem.detail, " ", problem.advice] : sentence(problem)),
    ],
  }));
  return (
    total > 0 && [
      html("h2", {}, counted(total, "broker problem")),
      table(["Broker", "Problem", "Details"], problems),
      total > rows.length && listFooter(`${number(rows.length)} of ${number(total)}`, rows.length, true),
    ]
  );
}

/** @param {Problem} problem */
function sentence({ kind, address, sinceMillis }) {
  switch (kind) {
    case "lost":
      return [name(address), " left ", ago(sinceMillis), " without unregistering, and has not come back."];
    case "no-master":
      return "It has no master, so it takes no messages.";
    case "held":
      return 'It gets no new master until it is adopted. "ns failover status" says why.';
    case "no-successor":
      return "No live slave is in its SyncStateSet.";
    case "avoided":
      return "Applications avoid it.";
    case "old-wipe":
      return ["Its write permission was wiped ", ago(sinceMillis), '. "ns undrain" gives it back.'];
  }
}
