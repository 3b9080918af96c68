// @ts-check
// Fetches JSON from the node and shows it in a part of the page.

import { byId, update } from "./dom.js";
import { notice } from "./widgets.js";

/** @import { Content } from "./dom.js" */

/** The node has answered with an error, which the message gives. */
export class Refusal extends Error {}

/** Longer than the node waits for a leader and then for itself. */
const TIMEOUT_MILLIS = 10_000;

/**
 * @param {string} url
 * @param {AbortSignal} signal
 * @returns {Promise<unknown>}
 */
export async function getJson(url, signal) {
  const response = await fetch(url, { signal });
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
  #problem = "";

  /**
   * @param {string} id of the element
   * @param {(reply: Reply) => Content} render
   */
  constructor(id, render) {
    this.#element = byId(id);
    this.#render = render;
  }

  /**
   * Asks again. If that fails, the last reply to the same URL stays, below a notice.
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
      this.#problem = "";
      this.#show();
      return;
    }
    const request = new AbortController();
    this.#pending = request;
    const outcome = await getJson(url, AbortSignal.any([request.signal, AbortSignal.timeout(TIMEOUT_MILLIS)])).then(
      (reply) => ({ reply: /** @type {Reply} */ (reply), problem: "" }),
      (error) => ({ reply: this.#reply, problem: error instanceof Refusal ? error.message : "no answer" }),
    );
    if (!request.signal.aborted) {
      this.#pending = undefined;
      if (outcome.reply !== this.#reply) {
        this.#repliedMillis = performance.now();
      }
      this.#reply = outcome.reply;
      this.#problem = outcome.problem;
      this.#show();
    }
  }

  /**
   * Stops asking, and shows this instead.
   *
   * @param {Content} content
   */
  replace(content) {
    this.#pending?.abort();
    this.#pending = undefined;
    this.#url = "";
    update(this.#element, content);
  }

  #show() {
    const problem =
      this.#problem && notice("warn", this.#reply ? "Not up to date: " : "Not available: ", this.#problem);
    update(this.#element, problem || undefined, this.#reply && this.#render(this.#reply));
  }
}
