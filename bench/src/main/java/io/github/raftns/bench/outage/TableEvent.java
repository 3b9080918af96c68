package io.github.raftns.bench.outage;

/** Lists the faults in which the separate route tables of stock NameServers come to differ. */
public enum TableEvent {
    SPLIT("a broker cannot reach one server"),
    ONE_RESTARTS("one server restarts"),
    ALL_RESTART("all servers restart"),
    CHANGES_WHILE_DOWN("while one server is down"),
    CHANGES_WHILE_HUNG("while one server hangs");

    private final String title;

    TableEvent(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    public boolean isRestart() {
        return this == ONE_RESTARTS || this == ALL_RESTART;
    }
}
