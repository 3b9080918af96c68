package io.github.raftns.lab.rocketmq;

/**
 * Describes one finished send of a {@link StockApplication}, with times from the wall clock.
 *
 * @param broker the name of the broker that acknowledged it, or empty. A gRPC client reports {@code unknown}
 * @param failure what the client told its caller, or empty
 */
public record Send(String id, String topic, long startMillis, long endMillis, String broker, String failure) {
    public boolean failed() {
        return !failure.isEmpty();
    }
}
