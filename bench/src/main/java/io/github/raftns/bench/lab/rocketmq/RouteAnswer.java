package io.github.raftns.bench.lab.rocketmq;

/**
 * What a cold client got at its first and only ask.
 *
 * @param found whether there was a route
 * @param elapsedMillis of the ask alone, without the start of its JVM
 * @param detail the queues, or the reason
 */
public record RouteAnswer(boolean found, long elapsedMillis, String detail) {}
