// @ts-check
// Decides what the browser's Back button returns to, and where the focus and the scroll position go after a choice.

import { byId } from "./dom.js";
import { current, linkWith } from "./location.js";

/**
 * Puts what the user types into the URL. A whole search is one entry of the browser's history, and leaves the former
 * entry as it was.
 *
 * @param {HTMLInputElement} input
 */
export function recordTyping(input) {
  const link = linkWith({ [input.name]: input.value.trim(), limit: "", after: "" });
  if (history.state?.typed) {
    history.replaceState(history.state, "", link);
  } else {
    history.pushState({ typed: true }, "", link);
  }
}

/**
 * Shows a topic of the list. An entry with a new search beside the former topic is not worth going back to.
 *
 * @param {string} link
 */
export function chooseTopic(link) {
  if (history.state?.typed && current().choices.topic) {
    location.replace(link);
  } else {
    location.hash = link;
  }
  // On a narrow screen, the explanation is above the list.
  const explanation = byId("explanation");
  if (explanation.getBoundingClientRect().top < byId("banner").offsetHeight) {
    explanation.scrollIntoView();
  }
}

/**
 * Moves the focus to the first row that a link adds to its list, since the link itself moves or disappears.
 *
 * @param {HTMLAnchorElement} link
 */
function focusNewRows(link) {
  const list = link.closest("[id]") ?? document.body;
  const { hash } = link;
  const position = Number(link.dataset.firstNewRow);
  const rows = () => [...list.querySelectorAll("tbody > tr, .list > a")];
  const before = rows()[position];
  const count = rows().length;
  const observer = new MutationObserver(() => {
    const row = rows()[position];
    if (location.hash !== hash) {
      observer.disconnect();
    } else if (row instanceof HTMLElement && (row !== before || rows().length !== count)) {
      observer.disconnect();
      row.focus();
    }
  });
  observer.observe(list, { childList: true, subtree: true });
}

/** @param {MouseEvent} click */
export function followLink(click) {
  const link = click.target instanceof Element && click.target.closest("a");
  if (!link || click.ctrlKey || click.metaKey || click.shiftKey || click.altKey) {
    return;
  }
  if (link.dataset.firstNewRow) {
    focusNewRows(link);
  } else if (link.matches("#topic-list .list > a")) {
    click.preventDefault();
    chooseTopic(link.hash);
  }
}
