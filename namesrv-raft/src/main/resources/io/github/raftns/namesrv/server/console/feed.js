// @ts-check
// Fetches JSON from the node and shows it in a part of the page.

import { byId, update } from "./dom.js";
import { t } from "./language.js";
import { dateTime, inEnglish, notice } from "./widgets.js";

/** @import { Content } from "./dom.js" */

/** The node has answered with an error, which the message gives. */
export class Refusal extends Error {}

/** This timeout is longer than the node takes to wait for the leader and then answer from its own state. */
const TIMEOUT_MILLIS = 10_000;

/**
 * @param {string} url
 * @param {AbortSignal} signal
 * @returns {Promise<unknown>}
 */
export async function getJson(url, signal) {
  // The page's own URL may have a user and a password, which fetch refuses. The browser sends them nevertheless.
  const response = await fetch(new URL(url, location.origin + location.pathname), { signal });
  if (!response.ok) {
    throw new Refusal((await response.text()).trim() || `status ${response.status}`);
  }
  return response.json();
}

/**
 * Keeps one element filled from one endpoint, with at most one request in flight.
 *
 * @template Reply
 */
export class Feed {
  #element;
  #render;
  #url = "";
  /** @type {AbortController | undefined} */
  #pending;
  /** @type {Reply | undefined} */
  #reply;
  #repliedMillis = 0;
  /** @type {unknown} Why the last request failed, if it did. */
  #failure;

  /**
   * @param {string} id of the element
   * @param {(reply: Reply) => Content} render
   */
  constructor(id, render) {
    this.#element = byId(id);
    this.#render = render;
  }

  /** Returns the last reply to the present URL, if there is one. */
  get reply() {
    return this.#reply;
  }

  /**
   * Requests the URL. If that fails, the last reply to the same URL stays on the page, below a notice.
   *
   * @param {string} url
   * @param {(reply: Reply, ageMillis: number) => boolean} isCurrent tells that a reply to this URL needs no new request
   */
  async load(url, isCurrent = () => false) {
    if (url !== this.#url) {
      this.#pending?.abort();
      this.#url = url;
      this.#reply = undefined;
    } else if (this.#pending) {
      return;
    } else if (this.#reply && isCurrent(this.#reply, performance.now() - this.#repliedMillis)) {
      this.#failure = undefined;
      this.show();
      return;
    }
    const request = new AbortController();
    this.#pending = request;
    const outcome = await getJson(url, AbortSignal.any([request.signal, AbortSignal.timeout(TIMEOUT_MILLIS)])).then(
      (reply) => ({ reply: /** @type {Reply} */ (reply), failure: undefined }),
      (failure) => ({ reply: this.#reply, failure }),
    );
    if (!request.signal.aborted) {
      this.#pending = undefined;
      if (outcome.reply !== this.#reply) {
        this.#repliedMillis = performance.now();
      }
      this.#reply = outcome.reply;
      this.#failure = outcome.failure;
      this.show();
    }
  }

  /**
   * Cancels the pending request, and shows the given content instead of a reply.
   *
   * @param {Content} content
   */
  replace(content) {
    this.#pending?.abort();
    this.#pending = undefined;
    this.#url = "";
    this.#reply = undefined;
    this.#failure = undefined;
    update(this.#element, content);
  }

  /** Shows the last reply, without asking again. */
  show() {
    if (this.#reply === undefined && this.#failure === undefined) {
      return; // the former content stays until the pending request ends
    }
    const why = this.#failure instanceof Refusal ? inEnglish(this.#failure.message) : t("no answer");
    const repliedAt = dateTime(Date.now() - (performance.now() - this.#repliedMillis));
    const what = this.#reply ? t("Not updated since {0}: ", repliedAt) : t("Not available: ");
    update(
      this.#element,
      this.#failure !== undefined && notice("warn", what, why),
      this.#reply && this.#render(this.#reply),
    );
  }
}
