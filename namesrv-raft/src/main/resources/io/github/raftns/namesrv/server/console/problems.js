// @ts-check
// Shows the problems of brokers, such as a name without a master, each with a sentence.

import { STATES } from "./brokers.js";
import { codeBadge, explained } from "./codes.js";
import { html, verbatim } from "./dom.js";
import { isStale } from "./freshness.js";
import { phrase, t } from "./language.js";
import { ago, brokerLink, detail, empty, inEnglish, listFooter, name, table } from "./widgets.js";

/** @import { Problem, ProblemsReply } from "./replies.js" */

/**
 * @param {ProblemsReply} reply
 * @param {boolean} noBrokers whether none is registered
 */
export function problemList({ total, rows }, noBrokers) {
  if (total === 0) {
    const none = isStale() ? t("No problem is known, but a new one may not show.") : t("No broker has a problem.");
    return empty(noBrokers ? t("No broker is registered. Set a broker's namesrvAddr to all members.") : none);
  }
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
  return [
    table([t("Broker"), t("Problem"), t("Details")], problems),
    listFooter(t("{0} of {1}", rows.length, total), rows.length, total > rows.length),
  ];
}

/** @param {Problem} problem */
function sentence({ kind, address, sinceMillis, reason }) {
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
    default:
      return [
        t(STATES[kind]),
        detail(
          address !== "" && name(address),
          address !== "" && sinceMillis > 0 && verbatim(", "),
          sinceMillis > 0 && ago(sinceMillis),
        ),
        reason !== undefined && detail(inEnglish(reason)),
      ];
  }
}
