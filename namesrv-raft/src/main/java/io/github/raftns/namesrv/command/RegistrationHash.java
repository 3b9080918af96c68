package io.github.raftns.namesrv.command;

/**
 * How a broker worded a registration: 128 bits that another of the same broker has only when it says the same. By it the
 * leader knows again what another node was told as well.
 */
public record RegistrationHash(long high, long low) {}
