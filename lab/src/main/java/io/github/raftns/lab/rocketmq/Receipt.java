package io.github.raftns.lab.rocketmq;

import java.util.Optional;

/**
 * Describes one delivery of a message to a consumer of a {@link StockApplication}, with its time from the wall clock.
 *
 * @param attempt is known to the consumers that a {@link PlannedClient} describes, and to all gRPC consumers
 */
public record Receipt(String id, String topic, String broker, long millis, Optional<Attempt> attempt) {
    /**
     * Names the request that stored the message. A redelivery and a second commit of a transaction keep both values.
     *
     * @param messageId RocketMQ's id, which all attempts of one send share
     * @param bornMillis when this attempt was made
     */
    public record Attempt(String messageId, long bornMillis) {}

    public Receipt(String id, String topic, String broker, long millis) {
        this(id, topic, broker, millis, Optional.empty());
    }

    public Receipt withBroker(String name) {
        return new Receipt(id, topic, name, millis, attempt);
    }
}
