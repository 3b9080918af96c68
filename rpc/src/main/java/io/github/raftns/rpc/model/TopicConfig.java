package io.github.raftns.rpc.model;

import java.util.Objects;

/**
 * Holds the part of a broker's topic configuration that a NameServer uses.
 *
 * @param systemFlags a bit set, in which 1 means unit and 2 means unit subscription
 */
public record TopicConfig(TopicName topic, int readQueues, int writeQueues, Permission permission, int systemFlags) {
    public TopicConfig {
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(permission, "permission");
    }
}
