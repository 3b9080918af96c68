package io.github.raftns.client.topics;

/** Names a topic and a consumer group that reads it. */
record Subscription(String topic, String group) {}
