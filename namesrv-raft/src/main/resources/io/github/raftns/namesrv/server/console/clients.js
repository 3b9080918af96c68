// @ts-check
// Shows who is connected to the nodes, and which applications would stay on a hung node or avoid a broker.

import { label } from "./codes.js";
import { html, verbatim } from "./dom.js";
import { listed, number, phrase, t } from "./language.js";
import { badge, caller, empty, inEnglish, listFooter, name, notice, table, tile } from "./widgets.js";

/** @import { ClientsReply } from "./replies.js" */
/** @import { Row } from "./widgets.js" */

/** @param {ClientsReply} reply */
export function clientTiles({ clients, nodes }) {
  const staying = clients.stayingOnHungNode;
  return [
    tile(
      t("Connections"),
      number(clients.connections),
      "plain",
      t("At {0} {0:node|nodes}, {1} unused", nodes.length, clients.unused),
    ),
    tile(t("Of applications"), number(clients.applications), "plain", t("With a RocketMQ client")),
    tile(t("With the agent"), number(clients.withAgent), "plain", t("These leave a hung node")),
    tile(
      t("Would stay on a hung node"),
      number(staying),
      staying > 0 ? "warn" : "plain",
      t("Java before 4.9.1, no agent"),
    ),
  ];
}

/** @param {ClientsReply["clients"]["groups"][number]} group */
function kind(group) {
  return group.proxy ? name(`proxy/${group.proxy}`) : html("span", { title: verbatim(group.kind) }, label(group.kind));
}

/** @param {ClientsReply} reply */
export function clientList({ clients, missing }) {
  /** @type {Row[]} */
  const rows = clients.groups.map((group) => ({
    key: JSON.stringify([
      group.host,
      group.kind,
      group.proxy,
      group.language,
      group.version,
      group.agent,
      group.staysOnHungNode,
    ]),
    cells: [
      caller(group.host),
      kind(group),
      name(group.language),
      [verbatim(group.version) || "–", group.staysOnHungNode && [" ", badge("warn", t("stays on a hung node"))]],
      [
        group.agent ? name(group.agent) : "–",
        group.avoidedBrokers.map((one) => [" ", badge("warn", t("avoids {0}", one))]),
      ],
      number(group.connections),
      listed(group.nodes),
    ],
  }));
  return [
    missing.length > 0 &&
      notice("warn", t("The list is incomplete: "), inEnglish(missing.map((node) => node.problem).join("; "))),
    clients.brokers
      .filter(({ avoiding }) => avoiding > 0)
      .map(({ broker, avoiding, applications }) =>
        notice(
          "warn",
          phrase("{0} is avoided by {1} of {2} {2:application|applications}.", name(broker), avoiding, applications),
        ),
      ),
    rows.length > 0
      ? [
          table([t("Host"), t("Kind"), t("Language"), t("Version"), t("Agent"), t("Connections"), t("Nodes")], rows),
          listFooter(
            t(clients.more ? "The first {0} {0:group|groups}" : "{0} {0:group|groups}", rows.length),
            rows.length,
            clients.more,
          ),
        ]
      : empty(t("No client matches.")),
  ];
}
