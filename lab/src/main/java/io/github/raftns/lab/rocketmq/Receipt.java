package io.github.raftns.lab.rocketmq;

/** Describes one delivery of a message to a consumer of a {@link StockApplication}, with its time from the wall clock. */
public record Receipt(String id, String topic, String broker, long millis) {}
