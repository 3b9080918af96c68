package io.github.raftns.bench.scenario;

import io.github.raftns.lab.rocketmq.ApplicationSpec;
import java.time.Duration;

/** Names what an application runs with in an outage. */
public enum Side {
    STOCK("stock"),
    /** The client has its own remedies for a sick broker turned on, and polls its routes more often. */
    STOCK_AT_ITS_BEST("stock at its best"),
    STOCK_AND_AGENT("stock and the agent"),
    RAFTNS("raftns"),
    /**
     * The client has the same settings as with stock at its best, and no agent. Where a broker fails, its topics are
     * named as unordered.
     */
    RAFTNS_AT_ITS_BEST("raftns at its best"),
    RAFTNS_AND_AGENT("raftns and the agent"),
    /** This is raftns and the agent, with that option. */
    RESENDING("with resendAfter=1s");

    public static final Duration DEFAULT_POLL = Duration.ofSeconds(30);
    public static final Duration BEST_POLL = Duration.ofSeconds(2);

    private final String title;

    Side(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    public boolean hasStockServers() {
        return compareTo(RAFTNS) < 0;
    }

    public boolean isAtItsBest() {
        return this == STOCK_AT_ITS_BEST || this == RAFTNS_AT_ITS_BEST;
    }

    public boolean hasUnorderedTopics() {
        return this == RAFTNS_AT_ITS_BEST;
    }

    public boolean hasAgent() {
        return this == STOCK_AND_AGENT || this == RAFTNS_AND_AGENT || this == RESENDING;
    }

    public Duration poll() {
        return isAtItsBest() ? BEST_POLL : DEFAULT_POLL;
    }

    public ApplicationSpec applyTo(ApplicationSpec application) {
        return switch (this) {
            case STOCK, RAFTNS -> application;
            case STOCK_AT_ITS_BEST, RAFTNS_AT_ITS_BEST ->
                application.withStockRemedies().pollingEvery(BEST_POLL);
            case STOCK_AND_AGENT, RAFTNS_AND_AGENT -> application.withAgent();
            case RESENDING -> application.withAgent("resendAfter=1s");
        };
    }
}
