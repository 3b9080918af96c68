package io.github.raftns.bench.scenario;

/** Names what an application runs with in an outage. */
public enum Side {
    STOCK("stock"),
    /** The client has its own remedies for a sick broker turned on. */
    STOCK_AT_ITS_BEST("stock at its best"),
    STOCK_AND_AGENT("stock and the agent"),
    RAFTNS("raftns"),
    RAFTNS_AND_AGENT("raftns and the agent"),
    /** This is raftns and the agent, with that option. */
    RESENDING("with resendAfter=1s");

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
}
