package io.github.raftns.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServer;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.awaitility.core.ConditionFactory;

/**
 * Pauses a follower until it needs a snapshot, and checks that no node keeps former snapshots. It pauses only the last two
 * nodes, so that the others keep their databases open for the whole run. Owned by the test thread, but any thread may run
 * the rounds of {@link #betweenPauses}.
 */
final class SnapshotInstalls {
    /**
     * A node keeps its log from the snapshot before the latest one. The first two snapshots of a pause do not count,
     * because the leader goes on sending entries into the follower's socket until a request times out, after 13 s.
     */
    private static final int SNAPSHOTS_PER_PAUSE = 4;

    private static final Duration POLL = Duration.ofSeconds(1);

    private final RaftnsCluster cluster;
    private final NameServer client;
    private final ReadWriteLock pause = new ReentrantReadWriteLock(true);

    SnapshotInstalls(RaftnsCluster cluster, NameServer client) {
        this.cluster = cluster;
        this.client = client;
    }

    /** Makes a round wait while a node is paused. Stock brokers, for example, create no topic until every node answers. */
    Activities.Round betweenPauses(Activities.Round round) {
        return number -> {
            pause.readLock().lockInterruptibly();
            try {
                round.run(number);
            } finally {
                pause.readLock().unlock();
            }
        };
    }

    void installOnFollower() throws IOException, InterruptedException {
        pause.writeLock().lockInterruptibly();
        try {
            List<RaftnsNode> followers =
                    cluster.without(cluster.awaitLeader(Activities.WAIT_LIMIT)).nodes();
            installOn(followers.get(followers.size() - 1));
        } finally {
            pause.writeLock().unlock();
        }
    }

    private void installOn(RaftnsNode follower) throws IOException, InterruptedException {
        Path generationFile = follower.dataDirectory().resolve("state/CURRENT-GENERATION");
        String generation = Files.readString(generationFile);
        follower.process().pause();
        try {
            awaitSnapshots(cluster.without(follower).nodes(), SNAPSHOTS_PER_PAUSE);
        } finally {
            follower.process().resume();
        }
        waitFor("node " + follower.id() + " to install a snapshot")
                .until(() -> !Files.readString(generationFile).equals(generation) && follower.isReady());
    }

    /** A node reports a snapshot before it deletes the former one, so this waits for two. */
    void checkFormerSnapshotsAreDeleted() throws IOException, InterruptedException {
        List<Path> former = new ArrayList<>();
        for (RaftnsNode node : cluster.nodes()) {
            former.addAll(DataFiles.of(node).snapshots());
        }
        assertThat(former).as("the snapshots of all nodes").isNotEmpty();
        awaitSnapshots(cluster.nodes(), 2);
        assertThat(former.stream().filter(Files::exists).toList())
                .as("the snapshots that have outlasted two later ones")
                .isEmpty();
    }

    /** Waits until each node has taken so many more snapshots. It writes meanwhile, since an idle node takes none. */
    private void awaitSnapshots(List<RaftnsNode> nodes, int count) throws InterruptedException {
        for (int taken = 0; taken < count; taken++) {
            Map<RaftnsNode, Long> before = new HashMap<>();
            for (RaftnsNode node : nodes) {
                before.put(node, node.meters().snapshotIndex());
            }
            for (RaftnsNode node : nodes) {
                waitFor("a snapshot of node " + node.id())
                        .ignoreExceptionsInstanceOf(NameServerException.class)
                        .until(() -> {
                            client.putKv("snapshots", "key", UUID.randomUUID().toString());
                            return node.meters().snapshotIndex() > before.get(node);
                        });
            }
        }
    }

    private static ConditionFactory waitFor(String what) {
        return await(what)
                .atMost(Activities.WAIT_LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .dontCatchUncaughtExceptions();
    }
}
