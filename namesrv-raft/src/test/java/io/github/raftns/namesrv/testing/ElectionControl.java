package io.github.raftns.namesrv.testing;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.ReplicatorOptions;
import com.alipay.sofa.jraft.util.ThreadId;
import io.github.raftns.namesrv.state.cluster.Member;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides when the Raft nodes of a test may start an election, by reaching into JRaft in this JVM.
 *
 * <p>Tests need a short election timeout to replace a lost leader quickly. On a busy machine the same timeout also
 * deposes a healthy leader in the middle of a test. So a healthy group is {@linkplain #pin pinned}, and the configured
 * timeout returns just before the test injects a fault. Thread-safe.
 */
public final class ElectionControl {
    /** Longer than a busy machine stalls, and short enough for a test to outlast a leader that steps down by itself. */
    private static final int PINNED_MILLIS = 10_000;

    private static final int ENDLESS_MILLIS = 3_600_000;

    /** The configured election timeouts of the members that are pinned. */
    private final Map<Member, Integer> configuredMillis = new HashMap<>();

    private final Function<Member, Path> directory;
    private boolean faultSincePin;

    /** @param directory gives a member's data directory, by which its JRaft node is found */
    public ElectionControl(Function<Member, Path> directory) {
        this.directory = directory;
    }

    /** Makes these running members put up with ten seconds of silence. The heartbeat interval does not change. */
    public synchronized void pin(List<Member> members) {
        faultSincePin = false;
        for (Member member : members) {
            find(member).map(NodeImpl::getOptions).ifPresent(options -> {
                configuredMillis.putIfAbsent(member, options.getElectionTimeoutMs());
                options.setElectionTimeoutMs(Math.max(PINNED_MILLIS, options.getElectionTimeoutMs()));
            });
        }
    }

    /**
     * Restores the configured timeout of a member that is about to fail. The others stay pinned only if it is a follower
     * and the first to fail, because their leader then keeps its quorum.
     */
    public synchronized void beforeFault(Member member) {
        boolean leaderIsSafe =
                !faultSincePin && find(member).filter(NodeImpl::isLeader).isEmpty();
        faultSincePin = true;
        for (Member affected : leaderIsSafe ? List.of(member) : List.copyOf(configuredMillis.keySet())) {
            Integer millis = configuredMillis.remove(affected);
            if (millis != null) {
                find(affected).ifPresent(node -> node.getOptions().setElectionTimeoutMs(millis));
            }
        }
    }

    /** Keeps those of the members that run from standing for election, unless a leader hands over to them. */
    public synchronized void forbidElections(List<Member> members) {
        for (Member member : members) {
            find(member).map(NodeImpl::getOptions).ifPresent(options -> {
                configuredMillis.putIfAbsent(member, options.getElectionTimeoutMs());
                options.setElectionTimeoutMs(ENDLESS_MILLIS);
            });
        }
    }

    /**
     * Stops the leader's periodic heartbeats and the elections that would follow, for longer than any test runs. A
     * heartbeat that is already scheduled is still sent.
     */
    public synchronized void stopHeartbeats(Member leader, List<Member> members) {
        configuredMillis.clear();
        members.forEach(member -> find(member).orElseThrow().getOptions().setElectionTimeoutMs(ENDLESS_MILLIS));
        // JRaft's own resetElectionTimeoutMs does not reach the replicators, which keep a copy of the interval.
        ReplicatorGroup replicators = (ReplicatorGroup) field(find(leader).orElseThrow(), "replicatorGroup");
        for (ThreadId replicator : replicators.listReplicators()) {
            ((ReplicatorOptions) field(replicator.getData(), "options")).setDynamicHeartBeatTimeoutMs(ENDLESS_MILLIS);
        }
    }

    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of JRaft has no field " + name, changed);
        }
    }

    /** Returns the JRaft node of a member that runs. */
    public Optional<NodeImpl> find(Member member) {
        return NodeManager.getInstance().getAllNodes().stream()
                .filter(node -> directory
                        .apply(member)
                        .resolve("raft")
                        .resolve("log")
                        .toString()
                        .equals(node.getOptions().getLogUri()))
                .map(NodeImpl.class::cast)
                .findFirst();
    }
}
