package io.github.raftns.namesrv.addresses;

/**
 * What a member says of itself.
 *
 * @param ready whether clients should be sent there
 * @param leaderAgeMillis how long before its answer it had all that a leader had; 0 on the leader, -1 = never
 */
public record MemberStatus(boolean ready, long leaderAgeMillis) {}
