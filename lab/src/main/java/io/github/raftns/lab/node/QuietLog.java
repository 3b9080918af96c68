package io.github.raftns.lab.node;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Waits until nothing more is appended to a cluster's Raft log. Owned by the test thread. */
public final class QuietLog {
    private static final Duration POLL = Duration.ofMillis(500);

    private final RaftnsCluster cluster;
    /** Of each node by id, from when its applied index was first seen to be what it is now. */
    private final Map<Integer, ScrapedMetrics> since = new TreeMap<>();

    public QuietLog(RaftnsCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Waits until the applied index of every node has stayed the same for a while.
     *
     * @param quiet how long that must be
     * @param timeout for all of it
     * @return for each node by id, how many registrations that added nothing it has answered in the quiet time
     */
    public Map<Integer, Long> awaitQuiet(Duration quiet, Duration timeout) throws InterruptedException {
        await("a log to which nothing is added for " + quiet)
                .atMost(timeout)
                .during(quiet)
                .pollInterval(POLL)
                .until(this::isUnchanged);
        Map<Integer, Long> renewals = new TreeMap<>();
        for (RaftnsNode node : cluster.nodes()) {
            renewals.put(
                    node.id(), node.meters().renewals() - since.get(node.id()).renewals());
        }
        return renewals;
    }

    private boolean isUnchanged() throws InterruptedException {
        boolean unchanged = true;
        for (RaftnsNode node : cluster.nodes()) {
            ScrapedMetrics now = node.meters();
            ScrapedMetrics before = since.get(node.id());
            if (before == null || before.appliedIndex() != now.appliedIndex()) {
                since.put(node.id(), now);
                unchanged = false;
            }
        }
        return unchanged;
    }
}
