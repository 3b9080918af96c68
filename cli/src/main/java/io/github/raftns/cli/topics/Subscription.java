package io.github.raftns.cli.topics;

/** Names a topic and a consumer group that reads it. */
record Subscription(String topic, String group) {
    /** The retry topics of a group have this prefix, and then the group's name. */
    static final String RETRY_PREFIX = "%RETRY%";

    boolean isOfRetries() {
        return topic.startsWith(RETRY_PREFIX);
    }
}
