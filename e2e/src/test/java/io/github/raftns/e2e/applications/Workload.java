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
    /** A free producer whose sends overlap as the broker pauses, on every side. It shows how many copies its client makes. */
    BURST,
    /** Its producer starts while the broker hangs, after the nodes have fenced it. */
    FREE_STARTING,
    /** Its topic is neither named as unordered nor marked as ordered, which is the default. */
    KEYED,
    /** The same, but its producer starts while the broker hangs. */
    KEYED_STARTING,
    /** Its topic is named as unordered, so a fence may move its keys. */
    KEYED_UNORDERED,
    /** Its topic is named as unordered, but also has an {@code ORDER_TOPIC_CONFIG} item. */
    KEYED_MARKED,
    /** Its keys are message groups on a topic of the type MIXED, which is neither named nor marked. */
    MESSAGE_GROUPS,
    /** Its topic is named as unordered, but has the message type FIFO. */
    FIFO,
    /** Its topic is named as unordered, but has the message type LITE. Each key is a lite topic of it. */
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
            case FREE, BURST, FREE_STARTING -> List.of(Role.PUSH_CONSUMER, Role.FREE_PRODUCER);
            case KEYED, KEYED_STARTING, KEYED_UNORDERED, KEYED_MARKED, MESSAGE_GROUPS, FIFO ->
                List.of(Role.ORDERLY_CONSUMER, Role.KEYED_PRODUCER);
            case LITE_TOPICS -> List.of(Role.LITE_TOPIC_CONSUMER, Role.LITE_TOPIC_PRODUCER);
            case TRANSACTIONAL -> List.of(Role.PUSH_CONSUMER, Role.TRANSACTIONAL_PRODUCER);
            case STATIC_TOPIC -> List.of(Role.PUSH_CONSUMER, Role.KEYED_PRODUCER);
            case NEW_PUSH -> List.of(Role.PUSH_CONSUMER);
        };
    }

    boolean runsWith(Client client) {
        return switch (this) {
            case CLUSTERING, FREE, BURST -> true;
            case POP -> client == Client.V5_5_1 || client == Client.GRPC;
            case KEYED_UNORDERED -> client == Client.V4_9_7 || client == Client.V5_5_1;
            case MESSAGE_GROUPS, FIFO, LITE_TOPICS -> client == Client.GRPC;
            case STATIC_TOPIC -> client == Client.V5_5_1;
            default -> client != Client.GRPC;
        };
    }

    /** A static topic gains a broker only by a remapping of its queues, so it is left out of that event. */
    boolean runsIn(Event event) {
        if (event == Event.RESTART) {
            return this == KEYED || this == MESSAGE_GROUPS;
        }
        return switch (this) {
            case FREE_STARTING, KEYED_STARTING, MESSAGE_GROUPS -> event == Event.PAUSE;
            case BURST, KEYED_UNORDERED -> event.isPause();
            case STATIC_TOPIC -> event != Event.GAIN;
            default -> true;
        };
    }

    boolean hasProducer() {
        return sendsByKey() || roles().contains(Role.FREE_PRODUCER) || this == TRANSACTIONAL;
    }

    boolean startsInTheEvent() {
        return this == FREE_STARTING || this == KEYED_STARTING;
    }

    /** A transactional producer has a client instance of its own, since a consumer would send heartbeats for it. */
    boolean sharesClientInstance() {
        return hasProducer() && this != TRANSACTIONAL && !startsInTheEvent();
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

    boolean hasTopicNamedAsUnordered() {
        return this == KEYED_UNORDERED || hasOrderedTopic();
    }

    boolean consumesInOrder() {
        return roles().contains(Role.ORDERLY_CONSUMER) || this == LITE_TOPICS;
    }
}
