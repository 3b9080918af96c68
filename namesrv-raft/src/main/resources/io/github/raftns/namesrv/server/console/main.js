// @ts-check
// Starts the console: shows the view that the URL names, and refreshes it for as long as the page is visible.

import { brokerList, brokerMembers, brokerTile } from "./brokers.js";
import { clientList, clientTiles } from "./clients.js";
import { byId, html, printable, update } from "./dom.js";
import { eventList, eventSentences, latestEvents, maskNotice } from "./events.js";
import { Feed, getJson, Refusal } from "./feed.js";
import { isStale, lastCurrentMillis, noteFreshness } from "./freshness.js";
import { failoverNotice, groupList } from "./groups.js";
import { itemList } from "./items.js";
import { phrase, switchLanguage, t, translatePage } from "./language.js";
import { current, linkWith, withQuery } from "./location.js";
import { lookupList } from "./lookups.js";
import { clusterTiles, downBanner, memberTable } from "./members.js";
import { chooseTopic, followLink, recordTyping } from "./navigation.js";
import { problemList } from "./problems.js";
import { explanation, routeTile, topicList, topicTile } from "./topics.js";
import { recordTraffic, trafficCharts } from "./traffic.js";
import {
  badge,
  dateTime,
  detail,
  empty,
  inEnglish,
  name,
  notice,
  ROWS_AT_FIRST,
  ROWS_MAX,
  setNodeTime,
  unlessFromLeader,
} from "./widgets.js";

/** @import { Content } from "./dom.js" */
/** @import { Choices } from "./location.js" */
/** @import { BrokersReply, ClientsReply, ClusterReply, NodeReply, ProblemsReply, TopicsReply } from "./replies.js" */

const REFRESH_MILLIS = 2000;
const HISTORY_REFRESH_MILLIS = 15_000;
const CLIENTS_REFRESH_MILLIS = 5000;
const LOOKUPS_REFRESH_MILLIS = 10_000;
const NODE_TIMEOUT_MILLIS = 5000;
const TYPING_PAUSE_MILLIS = 150;

/** @type {NodeReply | undefined} */
let node;
/** @type {unknown} The error of the last request for the node's state, or undefined if it succeeded. */
let silence;

const feeds = {
  members: new Feed("members", (/** @type {ClusterReply} */ reply) => {
    update(byId("cluster-tiles"), clusterTiles(reply));
    update(byId("cluster-banner"), downBanner(reply));
    update(byId("failover-notice"), failoverNotice(reply));
    update(byId("cluster-id"), reply.cluster.clusterId !== "" && phrase("Cluster {0}", name(reply.cluster.clusterId)));
    return memberTable(reply, node?.nodeId ?? "");
  }),
  brokerCounts: new Feed("leader-notice", (/** @type {BrokersReply} */ reply) => {
    update(byId("broker-tile"), node?.serving && brokerTile(reply));
    return unlessFromLeader(reply, t("which probes no brokers"));
  }),
  unrouted: new Feed("route-tile", routeTile),
  latestEvents: new Feed("latest-events", latestEvents),
  brokers: new Feed("broker-list", brokerList),
  groups: new Feed("group-list", groupList),
  problems: new Feed("problems", (/** @type {ProblemsReply} */ reply) => problemList(reply, node?.brokers === 0)),
  brokerMembers: new Feed("broker-members", (/** @type {BrokersReply} */ reply) => {
    loadBrokerMask(reply.rows.find((row) => row.mask)?.name);
    return brokerMembers(reply);
  }),
  brokerMask: new Feed("broker-mask", maskNotice),
  brokerTopics: new Feed("broker-topics", topicList),
  brokerEvents: new Feed("broker-events", eventSentences),
  items: new Feed("item-list", itemList),
  topics: new Feed("topic-list", topicsWithCounts),
  topicCounts: new Feed("topic-counts", () => {
    feeds.topics.show();
    return undefined;
  }),
  explanation: new Feed("explanation", explanation),
  clients: new Feed("client-list", (/** @type {ClientsReply} */ reply) => {
    update(byId("client-tiles"), clientTiles(reply));
    return clientList(reply);
  }),
  lookups: new Feed("lookup-list", lookupList),
  events: new Feed("event-list", eventList),
};

/**
 * Loads what each view shows.
 *
 * @type {Record<string, (choices: Choices) => void>}
 */
const VIEWS = {
  overview() {
    if (node?.serving) {
      feeds.unrouted.load("api/unrouted?limit=1", isRecent);
      feeds.problems.load(withQuery("api/problems", { states: "true", limit: current().choices.limit ?? "5" }));
    } else {
      feeds.unrouted.replace(undefined); // the banner says why
      feeds.problems.replace(undefined);
    }
    feeds.brokerCounts.load("api/brokers?limit=1");
    feeds.latestEvents.load("api/events?limit=5");
  },
  brokers({ search, cluster, state, limit }) {
    const states = state && state !== "lost" ? { state, exactly: "true" } : {};
    feeds.brokers.load(withQuery("api/brokers", { search, cluster, limit, ...states }));
  },
  broker({ name: broker = "", hideSystem = "true", limit, after }) {
    update(byId("broker-name"), name(broker));
    byId("all-broker-events").setAttribute("href", withQuery("#events", { broker }));
    feeds.brokerMembers.load(withQuery("api/brokers", { name: broker }));
    feeds.brokerTopics.load(withQuery("api/topics", { broker, hideSystem, limit, after }), isOfPresentState);
    feeds.brokerEvents.load(withQuery("api/events", { broker, limit: "10" }));
  },
  groups({ search, cluster, limit }) {
    feeds.groups.load(withQuery("api/groups", { search, cluster, limit }));
  },
  items({ search, limit }) {
    feeds.items.load(withQuery("api/kv", { search, limit }), isOfPresentState);
  },
  topics({ search, cluster, hideSystem = "true", unrouted, limit, after, topic, zone }) {
    // A search walks over all topics, so it is repeated only after a change.
    if (unrouted) {
      feeds.topics.load(withQuery("api/unrouted", { search, limit, after }), isRecent);
      feeds.topicCounts.load(withQuery("api/topics", { search, cluster, limit: "1" }), isOfPresentState);
    } else {
      feeds.topics.load(withQuery("api/topics", { search, cluster, hideSystem, limit, after }), isOfPresentState);
      feeds.topicCounts.load(withQuery("api/unrouted", { search, limit: "1" }), isRecent);
    }
    if (topic?.trim()) {
      feeds.explanation.load(withQuery("api/explain", { topic, zone }), (reply, ageMillis) =>
        isRecent(reply.explanation, ageMillis),
      );
    } else {
      feeds.explanation.replace(
        empty(t("Choose a topic, or type any name and press Enter, to see its route and why.")),
      );
    }
  },
  clients({ search, limit }) {
    // Every node sorts all its connections for this.
    feeds.clients.load(
      withQuery("api/clients", { search, limit }),
      (_, ageMillis) => ageMillis < CLIENTS_REFRESH_MILLIS,
    );
  },
  lookups({ search, limit }) {
    // Every node compares the names with all topics for this.
    feeds.lookups.load(
      withQuery("api/lookups", { search, limit }),
      (_, ageMillis) => ageMillis < LOOKUPS_REFRESH_MILLIS,
    );
  },
  events({ broker, topic, limit }) {
    feeds.events.load(withQuery("api/events", { broker, topic, limit }));
  },
};

/**
 * @param {TopicsReply} reply
 * @returns {Content}
 */
function topicsWithCounts(reply) {
  return topicList(reply, feeds.topicCounts.reply);
}

/**
 * Finds who drained or wiped a broker name, which may be further back than its latest events.
 *
 * @param {string | undefined} broker undefined if it is neither
 */
function loadBrokerMask(broker) {
  if (broker) {
    const url = withQuery("api/events", { broker, limit: String(ROWS_MAX) });
    feeds.brokerMask.load(url, (_, ageMillis) => ageMillis < HISTORY_REFRESH_MILLIS);
  } else {
    feeds.brokerMask.replace(undefined);
  }
}

/** @param {{index: number}} reply */
function isOfPresentState(reply) {
  return reply.index === node?.appliedIndex;
}

/**
 * Returns whether a reply that reads the event history can be reused, since that is too costly for every refresh. Such
 * a reply also expires, as it can change without a log entry: a registration is refused, or an event gets old.
 *
 * @param {{index: number}} reply
 * @param {number} ageMillis
 */
function isRecent(reply, ageMillis) {
  return isOfPresentState(reply) && ageMillis < HISTORY_REFRESH_MILLIS;
}

function currentView() {
  const { view } = current();
  return Object.hasOwn(VIEWS, view) ? view : "overview";
}

function loadView() {
  feeds.members.load("api/cluster"); // for the banner, which every view has
  showClusters();
  VIEWS[currentView()]({ limit: String(ROWS_AT_FIRST), ...current().choices });
}

/** Shows the cluster filter if there is a choice. It is hidden for unrouted topics, which may have no cluster. */
function showClusters() {
  const { cluster = "", unrouted } = current().choices;
  const names = [...new Set([...(node?.clusters ?? []), cluster])].filter((each) => each !== "");
  for (const select of byId(currentView()).querySelectorAll("select")) {
    select.parentElement?.toggleAttribute("hidden", Boolean(unrouted) || (names.length < 2 && cluster === ""));
    update(
      select,
      html("option", { value: "" }, t("All")),
      names.map((each) => html("option.name", { value: each }, printable(each))),
    );
    select.value = cluster;
  }
}

/** Shows the view that the URL names. The sidebar's link to a view keeps the choices last made there. */
function showView() {
  const shown = currentView();
  for (const view of Object.keys(VIEWS)) {
    byId(view).hidden = view !== shown;
  }
  const entry = byId(shown === "broker" ? "to-brokers" : `to-${shown}`);
  for (const link of document.querySelectorAll(".sidebar nav a")) {
    link.ariaCurrent = link === entry ? "page" : null;
  }
  if (shown !== "broker") {
    entry.setAttribute("href", withQuery(`#${shown}`, current().choices));
  }
  loadView();
}

function navigate() {
  for (const input of byId(currentView()).querySelectorAll("input")) {
    input.value = current().choices[input.name] ?? "";
  }
  if (byId(currentView()).hidden) {
    scrollTo(0, 0);
  }
  showView();
}

/** @param {NodeReply} reply */
function showNode(reply) {
  document.title = `${t("Node {0}", reply.nodeId)} – raftns`;
  update(byId("traffic"), trafficCharts());
  update(byId("topic-tile"), reply.topics !== undefined && topicTile(reply.topics));
  const leaderless = reply.serving && isStale();
  if (leaderless) {
    showState(badge("bad", t("no leader")));
  } else {
    showState(reply.ready ? badge("good", t("ready")) : badge("warn", t("not ready")));
  }
  const since = lastCurrentMillis() === undefined ? t("What you see may be out of date. ") : staleSince();
  update(
    byId("banner"),
    (leaderless || !reply.ready) &&
      notice(
        leaderless ? "bad" : "warn",
        leaderless && [html("b", {}, t("Node {0} has no contact with a leader. ", reply.nodeId)), since],
        !reply.serving && staleSince(),
        !reply.ready && [html("b", {}, t("Node {0} is not ready: ", reply.nodeId)), inEnglish(reply.why)],
      ),
  );
}

function staleSince() {
  const millis = lastCurrentMillis();
  return millis !== undefined && t("What you see may be out of date since {0}. ", dateTime(millis));
}

/** @param {unknown} error */
function showSilence(error) {
  showState(badge("bad", t("no answer")));
  const what = node ? t("Node {0} does not answer. ", node.nodeId) : t("The node does not answer. ");
  const why = error instanceof Refusal && phrase("The request failed: {0}. ", inEnglish(error.message));
  const advice = t("Every other node has this console too.");
  update(byId("banner"), notice("bad", html("b", {}, what), why, staleSince(), advice));
}

/** @param {Element} state */
function showState(state) {
  update(
    byId("node"),
    html("div", {}, node && html("b", {}, t("Node {0}", node.nodeId)), state),
    node && detail(phrase("Version {0}", name(node.version))),
  );
}

/** @param {NodeReply | undefined} reply undefined if the node does not answer */
function showFreshness(reply) {
  const wasStale = isStale();
  noteFreshness(reply);
  if (isStale() !== wasStale) {
    showFeedsAgain();
  }
}

function showFeedsAgain() {
  for (const feed of Object.values(feeds)) {
    feed.show();
  }
}

async function refresh() {
  try {
    node = /** @type {NodeReply} */ (await getJson("api/node", AbortSignal.timeout(NODE_TIMEOUT_MILLIS)));
  } catch (error) {
    showFreshness(undefined);
    silence = error;
    showSilence(error);
    return;
  }
  silence = undefined;
  showFreshness(node);
  setNodeTime(node.timeMillis);
  recordTraffic(node);
  showNode(node);
  loadView();
}

async function keepRefreshing() {
  try {
    if (!document.hidden) {
      await refresh();
    }
  } finally {
    setTimeout(keepRefreshing, REFRESH_MILLIS);
  }
}

/** @param {HTMLFormElement} form */
function followForm(form) {
  let pause = 0;
  for (const input of form.querySelectorAll("input")) {
    input.spellcheck = false;
    input.autocomplete = "off";
    input.addEventListener("input", () => {
      recordTyping(input);
      clearTimeout(pause);
      pause = setTimeout(showView, TYPING_PAUSE_MILLIS);
    });
  }
  for (const select of form.querySelectorAll("select")) {
    select.addEventListener("change", () => {
      location.hash = linkWith({ [select.name]: select.value, limit: "", after: "" });
    });
  }
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const { search, topic } = current().choices;
    const inZoneField = document.activeElement?.getAttribute("name") === "zone";
    if (currentView() === "topics" && search && !(inZoneField && topic)) {
      chooseTopic(linkWith({ topic: search }));
    }
  });
}

/** @param {KeyboardEvent} event */
function focusSearchOnSlash(event) {
  const input = byId(currentView()).querySelector("input");
  if (event.key === "/" && input && !(event.target instanceof HTMLInputElement)) {
    event.preventDefault();
    input.select();
    input.focus();
  }
}

function showOtherLanguage() {
  switchLanguage();
  showFeedsAgain();
  loadView();
  if (node) {
    showNode(node);
  }
  if (silence) {
    showSilence(silence);
  }
}

translatePage();
byId("language").addEventListener("click", showOtherLanguage);
for (const form of document.forms) {
  followForm(form);
}
addEventListener("hashchange", navigate);
addEventListener("click", followLink);
addEventListener("keydown", focusSearchOnSlash);
// The style keeps what scrolls into view, or sticks to the top, clear of the banner.
new ResizeObserver(() => {
  document.documentElement.style.setProperty("--banner-height", `${byId("banner").offsetHeight}px`);
}).observe(byId("banner"));
navigate();
keepRefreshing();
