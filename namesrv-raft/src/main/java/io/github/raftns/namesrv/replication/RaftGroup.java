package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.config.PeerIds;
import io.github.raftns.namesrv.replication.peer.TimeoutNow;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads and changes the configuration and the leadership of this node's Raft group. Any thread may call it, but a call
 * waits while JRaft holds its lock for a write to the disk.
 */
public final class RaftGroup {
    private static final Duration NO_OP_INTERVAL = Duration.ofMillis(100);

    private final NodeImpl node;
    private final LiveNode live;
    private final RaftMetrics metrics;
    private final Timers timers;
    private final Executor completion;

    RaftGroup(NodeImpl node, LiveNode live, RaftMetrics metrics, Timers timers, Executor completion) {
        this.node = node;
        this.live = live;
        this.metrics = metrics;
        this.timers = timers;
        this.completion = completion;
    }

    public LogPosition lastLog() {
        LogId last = log().getLastLogId(false);
        return new LogPosition(last.getTerm(), last.getIndex());
    }

    /** Returns the last configuration in the log, which is the one that Raft uses. */
    public RaftConfiguration configuration() {
        ConfigurationEntry entry = log().getConfiguration(Long.MAX_VALUE);
        return entry == null
                ? RaftConfiguration.NONE
                : new RaftConfiguration(
                        PeerIds.peersOf(entry.getConf().getPeers()),
                        PeerIds.peersOf(entry.getConf().getLearners()),
                        entry.getOldConf() == null
                                ? Set.of()
                                : PeerIds.peersOf(entry.getOldConf().getPeers()));
    }

    /**
     * Returns the last entry that is both applied and synced on this node, or {@code NONE} if unknown. A follower may
     * apply an entry before it is synced, and while the stale entries that it replaces are still on disk.
     */
    public LogPosition held(LogPosition applied) {
        LogId synced = JRaftFields.synced(log());
        // Entries of one term come from one leader, so two logs agree up to the earlier of them.
        return synced.getTerm() == applied.term()
                ? new LogPosition(applied.term(), Math.min(applied.index(), synced.getIndex()))
                : LogPosition.NONE;
    }

    private LogManager log() {
        return JRaftFields.log(node);
    }

    /**
     * Changes the configuration by joint consensus, on the leader. Fails with {@link ConfigurationNotChanged}.
     *
     * @param proposeNoOp called repeatedly meanwhile: JRaft sees that a new voter has caught up only when it has
     *     replicated an entry to it, so it could wait for ever in an idle group
     */
    public CompletionStage<Void> reconfigure(RaftConfiguration target, Runnable proposeNoOp) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Closure done = status -> completion.execute(() -> {
            if (status.isOk()) {
                ended.complete(null);
            } else {
                ended.completeExceptionally(new ConfigurationNotChanged(status.getErrorMsg()));
            }
        });
        if (!live.call(open -> changePeers(target, done))) {
            return CompletableFuture.failedFuture(new ConfigurationNotChanged("the node is closed"));
        }
        Timers.Timer noOps = timers.every(NO_OP_INTERVAL, proposeNoOp);
        return ended.whenComplete((none, failure) -> noOps.cancel());
    }

    /** JRaft logs errors when it has no connection to a new peer, which is normal just after that peer's start. */
    private void changePeers(RaftConfiguration target, Closure done) {
        RaftConfiguration current = configuration();
        List<Peer> unconnected = Stream.concat(target.voters().stream(), target.learners().stream())
                .filter(peer -> !current.contains(peer))
                .filter(peer -> !node.getRpcService().checkConnection(PeerIds.endpointOf(peer), true))
                .toList();
        if (unconnected.isEmpty()) {
            node.changePeers(PeerIds.of(target), done);
        } else {
            done.run(new Status(RaftError.EAGAIN, "there is no connection to %s yet", unconnected));
        }
    }

    /** Starts a transfer to this voter, and returns JRaft's answer. */
    public Status transferLeadership(Peer successor) {
        return transfer(() -> Optional.of(PeerIds.of(successor)));
    }

    /**
     * Starts a transfer to the live voter that has the most entries. JRaft's own choice ignores whether a voter is
     * alive, so in an idle group it may pick a dead one.
     */
    Status transferLeadership() {
        return transferLeadershipToOneOf((voters, quorum) -> voters);
    }

    /**
     * Does the same among some of the live voters. The answer is {@code ENOENT} if there is none.
     *
     * @param choice gets the other live voters and the size of a quorum
     */
    Status transferLeadershipToOneOf(BiFunction<List<Endpoint>, Integer, List<Endpoint>> choice) {
        return transfer(() -> {
            List<PeerId> voters = node.listAlivePeers().stream()
                    .filter(peer -> !peer.equals(node.getNodeId().getPeerId()))
                    .filter(peer -> node.getRpcService().isConnected(peer.getEndpoint()))
                    .toList();
            List<Endpoint> chosen = choice.apply(
                    voters.stream().map(PeerId::getEndpoint).toList(),
                    node.listPeers().size() / 2 + 1);
            return voters.stream()
                    .filter(peer -> chosen.contains(peer.getEndpoint()))
                    .max(Comparator.comparingLong(metrics::matchIndex));
        });
    }

    private Status transfer(Supplier<Optional<PeerId>> choice) {
        AtomicReference<Status> status = new AtomicReference<>(new Status(RaftError.EPERM, "this node does not lead"));
        live.call(open -> {
            if (open.isLeader(false)) {
                status.set(choice.get()
                        .map(open::transferLeadershipTo)
                        .orElseGet(() -> new Status(RaftError.ENOENT, "no other voter is alive")));
            }
        });
        return status.get();
    }

    /** Starts an election without a pre-vote if this node is a follower and a voter, as a leader's handover does. */
    public void standForElection() {
        live.call(open -> TimeoutNow.deliverTo(node));
    }

    /**
     * Says that a change of Raft's configuration did not finish on this leader. The next leader may still finish it.
     */
    public static final class ConfigurationNotChanged extends Exception {
        private static final long serialVersionUID = 1L;

        ConfigurationNotChanged(String why) {
            super(why);
        }
    }
}
