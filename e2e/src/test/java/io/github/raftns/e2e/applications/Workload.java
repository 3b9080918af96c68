package io.github.raftns.e2e.applications;

import io.github.raftns.lab.rocketmq.PlannedClient.Role;
import java.util.List;

/** Lists the kinds of application. One without a producer reads a topic of the {@link Feed}. */
enum Workload {
    CLUSTERING,
    ORDERLY,
    BROADCASTING,
    LITE_PULL,
    POP,
    TRANSACTIONAL,
    FREE,
    /** Its topic is not marked as ordered, so a fence may move its keys. */
    KEYED,
    /** Its topic has an {@code ORDER_TOPIC_CONFIG} item. */
    KEYED_MARKED,
    /** Its topic has the message type FIFO. */
    FIFO,
    /** Its topic has the message type LITE, and each key is a lite topic of it. */
    LITE_TOPICS,
    STATIC_TOPIC,
    /** A new group, whose topic is idle until the event has ended. */
    NEW_LITE_PULL,
    /** The same with a push consumer. */
    NEW_PUSH;

    List<Role> roles() {
        return switch (this) {
            case CLUSTERING -> List.of(Role.PUSH_CONSUMER, Role.PUSH_CONSUMER);
            case ORDERLY -> List.of(Role.ORDERLY_CONSUMER, Role.ORDERLY_CONSUMER);
            case BROADCASTING -> List.of(Role.BROADCASTING_CONSUMER);
            case LITE_PULL, NEW_LITE_PULL -> List.of(Role.LITE_PULL_CONSUMER);
            case POP -> List.of(Role.POP_CONSUMER);
            case FREE -> List.of(Role.PUSH_CONSUMER, Role.FREE_PRODUCER);
            case KEYED, KEYED_MARKED, FIFO -> List.of(Role.ORDERLY_CONSUMER, Role.KEYED_PRODUCER);
            case LITE_TOPICS -> List.of(Role.LITE_TOPIC_CONSUMER, Role.LITE_TOPIC_PRODUCER);
            case TRANSACTIONAL -> List.of(Role.PUSH_CONSUMER, Role.TRANSACTIONAL_PRODUCER);
            case STATIC_TOPIC -> List.of(Role.PUSH_CONSUMER, Role.KEYED_PRODUCER);
            case NEW_PUSH -> List.of(Role.PUSH_CONSUMER);
        };
    }

    boolean runsWith(Client client) {
        return switch (this) {
            case CLUSTERING, FREE -> true;
            case POP -> client == Client.V5_5_1 || client == Client.GRPC;
            case KEYED -> client == Client.V4_9_7;
            case FIFO, LITE_TOPICS -> client == Client.GRPC;
            case STATIC_TOPIC -> client == Client.V5_5_1;
            default -> client != Client.GRPC;
        };
    }

    boolean hasProducer() {
        return switch (this) {
            case FREE, KEYED, KEYED_MARKED, FIFO, LITE_TOPICS, TRANSACTIONAL, STATIC_TOPIC -> true;
            default -> false;
        };
    }

    /** A transactional producer has a client instance of its own, since a consumer would send heartbeats for it. */
    boolean sharesClientInstance() {
        return hasProducer() && this != TRANSACTIONAL;
    }

    boolean sendsByKey() {
        return roles().contains(Role.KEYED_PRODUCER) || this == LITE_TOPICS;
    }

    boolean isNewGroup() {
        return this == NEW_LITE_PULL || this == NEW_PUSH;
    }

    boolean hasOrderedTopic() {
        return this == KEYED_MARKED || this == FIFO || this == LITE_TOPICS;
    }

    boolean consumesInOrder() {
        return roles().contains(Role.ORDERLY_CONSUMER) || this == LITE_TOPICS;
    }
}
