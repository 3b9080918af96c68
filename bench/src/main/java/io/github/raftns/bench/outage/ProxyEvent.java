package io.github.raftns.bench.outage;

import java.time.Duration;

/** Lists the faults and changes that {@code bin/bench outage} applies behind RocketMQ's proxy. */
public enum ProxyEvent {
    ONLY_BROKER_PAUSES("a topic's only broker resumes after 25 s"),
    BROKER_HANGS("one of two brokers hangs"),
    HOST_HANGS("it hangs with the proxy's NameServer"),
    MASTER_KILLED("a master is killed under failover"),
    DRAIN("a broker is drained"),
    NEW_TOPIC("a topic is created");

    static final Duration PAUSE = Duration.ofSeconds(25);

    private final String title;

    ProxyEvent(String title) {
        this.title = title;
    }

    /** Tells whether the topics are on a broker that no fault affects. */
    public boolean hasHealthyBroker() {
        return this != ONLY_BROKER_PAUSES && this != MASTER_KILLED;
    }

    String title() {
        return title;
    }
}
