// @ts-check
// Shows the members of the cluster, its leader, and how many failures it can still take.

import { html } from "./dom.js";
import { badge, counted, detail, name, notice, number, table, tile } from "./widgets.js";

/** @import { ClusterReply, Member, NodeStatus } from "./replies.js" */
/** @import { Tone } from "./widgets.js" */

/** @type {Record<string, Tone>} */
const STATE_TONES = { active: "good", joining: "warn", leaving: "warn", empty: "warn" };

/** @param {ClusterReply} reply */
export function clusterTiles({ cluster, statuses }) {
  const term = statuses.find((status) => status.nodeId === cluster.leaderId)?.term;
  const leader = cluster.leaderId
    ? tile("Leader", `Node ${cluster.leaderId}`, "plain", term !== undefined && `Term ${number(term)}`)
    : tile("Leader", "None", "bad", "Changes wait for an election");
  const tolerated = cluster.failuresTolerated;
  const voters = cluster.members.filter((member) => member.heldRole === "voter");
  const answering = voters.filter((member) => member.state !== "silent").length;
  const quorum = voters.length > 0 ? `Voters that answer: ${answering} of ${voters.length}` : "No voter has joined yet";
  const failures =
    tolerated < 0
      ? tile("Failures tolerated", "No quorum", "bad", quorum)
      : tile("Failures tolerated", number(tolerated), tolerated > 0 ? "good" : "warn", quorum);
  return [leader, failures];
}

/** @param {ClusterReply} reply */
export function downBanner({ cluster }) {
  const down = cluster.members.filter((member) => member.state === "silent").map((member) => member.nodeId);
  const tolerated = cluster.failuresTolerated;
  const what =
    down.length === 1 ? `Node ${down[0]} is down or cut off. ` : `Nodes ${down.join(", ")} are down or cut off. `;
  const effect =
    tolerated < 0
      ? "There is no quorum, so routes cannot change."
      : `The cluster tolerates ${counted(tolerated, "further failure")}.`;
  return down.length > 0 && notice(tolerated < 0 ? "bad" : "warn", html("b", {}, what), effect);
}

/**
 * @param {ClusterReply} reply
 * @param {string} ownId
 */
export function memberTable({ cluster, statuses }, ownId) {
  const rows = cluster.members.map((member) => {
    const status = statuses.find((each) => each.nodeId === member.nodeId);
    return {
      key: member.nodeId,
      cells: [
        [html("b", {}, name(member.nodeId)), member.nodeId === ownId && html("span.muted", {}, " (this node)")],
        role(member, cluster.leaderId),
        state(member, status),
        member.lag < 0 ? "–" : `${number(member.lag)} ${member.lag === 1 ? "entry" : "entries"}`,
        status ? number(status.appliedIndex) : "–",
        name(member.remotingAddress),
        member.version || "–",
      ],
    };
  });
  return table(["Node", "Role", "State", "Lag", "Applied index", "Address", "Version"], rows);
}

/**
 * @param {Member} member
 * @param {string} leaderId
 */
function role(member, leaderId) {
  if (member.nodeId === leaderId) {
    return badge("info", "leader");
  }
  if (!member.heldRole) {
    return badge("plain", `future ${member.wantedRole}`);
  }
  return badge(
    "plain",
    member.heldRole === "voter" && leaderId && member.state !== "silent" ? "follower" : member.heldRole,
  );
}

/**
 * @param {Member} member
 * @param {NodeStatus | undefined} status
 */
function state(member, status) {
  const remarks = new Set([member.detail, ...(status?.troubles ?? []), ...(status?.warnings ?? [])]);
  return [
    badge(STATE_TONES[member.state] ?? "bad", member.state),
    status && !status.ready && badge("bad", "not ready"),
    status && status.troubles.length > 0 && badge("warn", counted(status.troubles.length, "problem")),
    [...remarks].filter(Boolean).map((remark) => detail(remark)),
  ];
}
