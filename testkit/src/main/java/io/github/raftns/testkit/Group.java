package io.github.raftns.testkit;

/** Names the groups of end-to-end tests, as tags. {@code mvn verify -Pe2e -Dgroups=NAME} runs one group. */
public final class Group {
    /** Producers and consumers fare no worse with raftns than with a stock NameServer when a broker fails or changes. */
    public static final String APPLICATIONS = "applications";

    /** Stock brokers, clients, proxies and tools work with raftns as they do with a stock NameServer. */
    public static final String COMPAT = "compat";

    /** The image, the Compose example and the chart run under Docker and a kubelet. Needs {@code tools/test-group}. */
    public static final String CONTAINERS = "containers";

    /** Nodes and brokers are killed, paused and cut off. Needs root. */
    public static final String FAULTS = "faults";

    /** Large tables, floods, many watchers, and a short run of each benchmark. */
    public static final String SCALE = "scale";

    /** Thousands of seeds of the simulations, the bugs that they must find, and all interleavings of short scripts. */
    public static final String SIMULATION = "simulation";

    /** The unit and integration tests that take too long for every build. They stay beside the others. */
    public static final String SLOW = "slow";

    private Group() {}
}
