package io.github.raftns.lab.rocketmq;

/**
 * Holds the result of a {@link RouteProbe}'s one lookup.
 *
 * @param found whether there was a route
 * @param elapsedMillis of the lookup alone, without the start of its JVM
 * @param detail the queues, or the reason
 */
public record RouteAnswer(boolean found, long elapsedMillis, String detail) {}
