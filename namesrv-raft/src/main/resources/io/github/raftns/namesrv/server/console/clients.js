// @ts-check
// Shows who is connected to the nodes, and which applications would stay on a hung node or avoid a broker.

import { badge, counted, empty, listFooter, name, notice, number, table, tile } from "./widgets.js";

/** @import { ClientsReply } from "./replies.js" */

/** @param {ClientsReply} reply */
export function clientTiles({ clients, nodes }) {
  const staying = clients.stayingOnHungNode;
  return [
    tile(
      "Connections",
      number(clients.connections),
      "plain",
      `At ${counted(nodes.length, "node")}, ${number(clients.unused)} unused`,
    ),
    tile("Of applications", number(clients.applications), "plain", "With a RocketMQ client"),
    tile("With the agent", number(clients.withAgent), "plain", "These leave a hung node"),
    tile("Would stay on a hung node", number(staying), staying > 0 ? "warn" : "plain", "Java before 4.9.1, no agent"),
  ];
}

/** @param {ClientsReply["clients"]["groups"][number]} group */
function kind(group) {
  return group.proxy ? `proxy/${group.proxy}` : group.kind;
}

/** @param {ClientsReply} reply */
export function clientList({ clients, missing }) {
  const rows = clients.groups.map((group) => ({
    key: JSON.stringify([group.host, kind(group), group.language, group.version, group.agent, group.staysOnHungNode]),
    cells: [
      name(group.host),
      kind(group),
      group.language,
      [group.version || "–", group.staysOnHungNode && [" ", badge("warn", "stays on a hung node")]],
      [group.agent ? name(group.agent) : "–", group.avoidedBrokers.map((one) => [" ", badge("warn", `avoids ${one}`)])],
      number(group.connections),
      group.nodes.join(", "),
    ],
  }));
  return [
    missing.length > 0 && notice("warn", "The list is incomplete: ", missing.map((node) => node.problem).join("; ")),
    clients.brokers
      .filter(({ avoiding }) => avoiding > 0)
      .map(({ broker, avoiding, applications }) =>
        notice("warn", name(broker), ` is avoided by ${number(avoiding)} of ${counted(applications, "application")}.`),
      ),
    rows.length > 0
      ? [
          table(["Host", "Kind", "Language", "Version", "Agent", "Connections", "Nodes"], rows),
          listFooter(`${clients.more ? "The first " : ""}${counted(rows.length, "group")}`, rows.length, clients.more),
        ]
      : empty("No client matches."),
  ];
}
