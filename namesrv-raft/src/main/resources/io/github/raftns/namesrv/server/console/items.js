// @ts-check
// Shows the key-value items.

import { html } from "./dom.js";
import { counted, empty, listFooter, name, number, table } from "./widgets.js";

/** @import { ItemsReply } from "./replies.js" */

/** @param {ItemsReply} reply */
export function itemList({ total, matches, rows }) {
  if (rows.length === 0) {
    return empty(total === 0 ? 'There are no items. "ns kv put" adds one.' : "No item matches.");
  }
  const items = rows.map(({ namespace, key, value }) => ({
    key: JSON.stringify([namespace, key]),
    cells: [name(namespace), name(key), html("div.sentence.value", {}, value)],
  }));
  return [
    table(["Namespace", "Key", "Value"], items),
    listFooter(`${number(rows.length)} of ${counted(matches, "item")}`, rows.length, matches > rows.length),
  ];
}
