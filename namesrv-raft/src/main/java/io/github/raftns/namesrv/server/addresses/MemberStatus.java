package io.github.raftns.namesrv.server.addresses;

/**
 * Holds the status that a member reports of itself.
 *
 * @param ready whether clients should be sent there
 * @param leaderAgeMillis how long before its response it was last caught up with a leader; 0 on the leader, -1 if never
 */
public record MemberStatus(boolean ready, long leaderAgeMillis) {}
