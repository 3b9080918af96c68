package io.github.raftns.namesrv.command;

/**
 * Identifies the content of a registration by a 128-bit hash. Two registrations of one broker have the same hash only
 * if they have the same content, so the leader can recognise one that another node received too.
 */
public record RegistrationHash(long high, long low) {}
