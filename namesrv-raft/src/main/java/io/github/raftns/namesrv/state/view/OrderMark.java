package io.github.raftns.namesrv.state.view;

import java.util.List;
import java.util.Optional;

/**
 * Names what marks a topic as ordered. Producers choose a key's queue by its position among the writable queues, so a
 * fence that took a write permission from such a topic would move its keys and reorder their messages.
 */
public enum OrderMark {
    /** The topic has an item in this key-value namespace, whatever {@code orderMessageEnable} says. */
    ORDER_TOPIC_CONFIG,
    /** A broker reports the topic with the attribute {@code message.type=FIFO}. */
    FIFO;

    static Optional<OrderMark> of(List<TopicReport> reports, RouteOptions options) {
        if (options.hasOrderItem()) {
            return Optional.of(ORDER_TOPIC_CONFIG);
        }
        return reports.stream().anyMatch(report -> report.topic().fifo()) ? Optional.of(FIFO) : Optional.empty();
    }
}
