// @ts-check
// Shows the problems of brokers, such as a name without a master, each with a sentence.

import { codeBadge, explained } from "./codes.js";
import { html } from "./dom.js";
import { phrase, t } from "./language.js";
import { ago, brokerLink, listFooter, name, table } from "./widgets.js";

/** @import { Problem, ProblemsReply } from "./replies.js" */

/** @param {ProblemsReply} reply */
export function problemList({ total, rows }) {
  const problems = rows.map((problem) => ({
    key: JSON.stringify(problem),
    cells: [
      html("b", {}, brokerLink(problem.name)),
      codeBadge(problem.kind),
      html(
        "div.sentence",
        {},
        problem.detail ? explained(problem.kind, `${problem.detail} ${problem.advice}`) : sentence(problem),
      ),
    ],
  }));
  return (
    total > 0 && [
      html("h2", {}, t("{0} broker {0:problem|problems}", total)),
      table([t("Broker"), t("Problem"), t("Details")], problems),
      total > rows.length && listFooter(t("{0} of {1}", rows.length, total), rows.length, true),
    ]
  );
}

/** @param {Problem} problem */
function sentence({ kind, address, sinceMillis }) {
  switch (kind) {
    case "lost":
      return phrase("{0} left {1} without unregistering, and has not come back.", name(address), ago(sinceMillis));
    case "no-master":
      return t("It has no master, so it takes no messages.");
    case "held":
      return t('It gets no new master until it is adopted. "ns failover status" says why.');
    case "no-successor":
      return t("No live slave is in its SyncStateSet.");
    case "avoided":
      return t("Applications avoid it.");
    case "old-wipe":
      return phrase('Its write permission was wiped {0}. "ns undrain" gives it back.', ago(sinceMillis));
    case "no-topics":
      return t("It has no application topic.");
    case "no-outer-address":
      return phrase('Outer clients dial {0}. "ns address set" gives it an outer address.', name(address));
    case "bad-outer-address":
      return t('A mapping for it is malformed or clashes, and is ignored. "ns address list" says why.');
  }
}
