package io.github.raftns.bench.outage;

/** Lists the faults and changes that {@code bin/bench outage} applies. */
public enum Event {
    BROKER_HANGS("a broker hangs"),
    HOST_HANGS("a broker and the client's NameServer hang"),
    BROKER_KILLED("a broker is killed"),
    DRAIN("a broker is drained"),
    NEW_BROKER("a broker is added"),
    NEW_TOPIC("a topic is created");

    private final String title;

    Event(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns the words for the moment at which an application has recovered. */
    public String end() {
        return switch (this) {
            case BROKER_HANGS, HOST_HANGS, BROKER_KILLED -> "last failed send";
            case DRAIN -> "last send to it";
            case NEW_BROKER, NEW_TOPIC -> "first read";
        };
    }

    /** Tells whether a broker fails, so that the NameServers have to take it out of the routes. */
    public boolean isFault() {
        return this == BROKER_HANGS || this == HOST_HANGS || this == BROKER_KILLED;
    }

    /** Tells whether the applications consume. Otherwise they send. */
    boolean hasConsumers() {
        return this == NEW_BROKER || this == NEW_TOPIC;
    }
}
