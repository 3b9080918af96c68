// @ts-check
// Keeps all that the user has chosen in the fragment of the URL, as in "#topics?search=order", so that it survives a
// reload and can be sent to a colleague.

/** @typedef {Record<string, string | undefined>} Choices */

/** @returns {{view: string, choices: Choices}} */
export function current() {
  const [view, ...query] = location.hash.slice(1).split("?");
  return { view, choices: Object.fromEntries(new URLSearchParams(query.join("?"))) };
}

/**
 * Returns the path with a query that holds the non-empty choices.
 *
 * @param {string} path
 * @param {Choices} choices
 */
export function withQuery(path, choices) {
  const query = new URLSearchParams(Object.entries(choices).flatMap(([name, value]) => (value ? [[name, value]] : [])));
  return query.size > 0 ? `${path}?${query}` : path;
}

/**
 * Returns a link to the current view with some choices changed.
 *
 * @param {Choices} changes
 */
export function linkWith(changes) {
  const { view, choices } = current();
  return withQuery(`#${view}`, { ...choices, ...changes });
}
