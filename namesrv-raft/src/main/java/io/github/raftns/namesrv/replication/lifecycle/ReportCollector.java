package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Sends one {@link Hello} to every address at which a node of the cluster may be, and collects the answers. The
 * addresses come from {@code raft.peers}, from the newest membership heard of, and from the nodes that have called
 * this one or answered it lately. So a node that has moved is found as long as it can reach one other.
 *
 * <p>{@link #onHello}, {@link #last} and {@link #whyCopy} may be called on any thread, the rest on the lifecycle's.
 */
final class ReportCollector {
    /** More than any cluster has nodes; it bounds the memory that misdirected calls take. */
    private static final int CALLERS_MAX = 64;

    private final LifecycleSettings settings;
    private final PeerCalls calls;
    private final Set<HostPort> callers = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> whyCopy = Optional.empty();
    private volatile MemberReports last; // null before the first round has ended

    ReportCollector(LifecycleSettings settings, PeerCalls calls) {
        this.settings = settings;
        this.calls = calls;
    }

    /** Notes a {@link Hello}, and returns whether it tells something that the last round did not. */
    boolean onHello(NodeReport self, NodeReport sender) {
        if (!isSameCluster(self, sender) || callers.size() >= CALLERS_MAX) {
            return false;
        }
        boolean first = callers.add(sender.node().raft());
        MemberReports reports = last;
        if (reports == null) {
            return true;
        }
        return reports.others().stream()
                .filter(known -> known.node().equals(sender.node()))
                .findFirst()
                .map(known -> differ(known, sender))
                // A node that can call but cannot be called would otherwise start rounds without a pause.
                .orElse(first);
    }

    /** Returns whether a node has changed in a way that others may have to act on. */
    static boolean differ(NodeReport before, NodeReport now) {
        return !before.disk().equals(now.disk())
                || !before.backup().equals(now.backup())
                || before.raft().isPresent() != now.raft().isPresent()
                || before.leads() != now.leads();
    }

    /** Completes, on any thread, once every address has answered or timed out. */
    CompletionStage<Map<HostPort, HelloReply>> ask(Hello hello) {
        Map<HostPort, HelloReply> replies = new ConcurrentHashMap<>();
        CompletableFuture<?>[] pending = addresses(hello.sender()).stream()
                .map(address -> calls.hello(address, hello)
                        .thenAccept(reply -> reply.ifPresent(answer -> replies.put(address, answer)))
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(pending).thenApply(done -> replies);
    }

    private SortedSet<HostPort> addresses(NodeReport self) {
        SortedSet<HostPort> addresses = new TreeSet<>(Comparator.comparing(HostPort::toString));
        settings.listed().forEach(member -> addresses.add(member.raft()));
        List<NodeReport> answered = last == null ? List.of() : last.others();
        answered.forEach(report -> addresses.add(report.node().raft()));
        Stream.concat(Stream.of(self), answered.stream())
                .map(NodeReport::membership)
                .max(Comparator.comparingLong(Membership::revision))
                .orElseThrow()
                .members()
                .forEach(member -> addresses.add(member.addresses().raft()));
        for (HostPort caller : List.copyOf(callers)) {
            addresses.add(caller);
            callers.remove(caller);
        }
        addresses.remove(self.node().raft());
        return addresses;
    }

    Optional<MemberReports> last() {
        return Optional.ofNullable(last);
    }

    /** Returns why this node is a copy. That is permanent, or it would replace its original while that restarts. */
    Optional<String> whyCopy() {
        return whyCopy;
    }

    /** Returns the reports of this cluster among the answers of a round. */
    MemberReports conclude(NodeReport self, Map<HostPort, HelloReply> replies) {
        SortedMap<String, NodeReport> others = new TreeMap<>(); // one node may answer under several names
        List<HostPort> otherClusters = new ArrayList<>();
        replies.forEach((address, reply) -> {
            NodeReport report = reply.report();
            if (!isSameCluster(self, report)) {
                otherClusters.add(address);
            } else if (!report.node().equals(self.node())) {
                others.put(report.id() + " " + report.node().raft(), report);
            }
        });
        otherClusters.sort(Comparator.comparing(HostPort::toString));
        List<NodeReport> all =
                Stream.concat(Stream.of(self), others.values().stream()).toList();
        whyCopy = whyCopy.or(() -> CopyRules.whySelfIsCopy(self, all, settings.listed()));
        last = new MemberReports(
                self,
                others.values().stream()
                        .filter(other -> !CopyRules.isCopy(other, self, all))
                        .toList(),
                otherClusters);
        return last;
    }

    /** A node without a cluster id belongs to any cluster that expects a node of its id. */
    private static boolean isSameCluster(NodeReport one, NodeReport other) {
        if (one.clusterId().isPresent() && other.clusterId().isPresent()) {
            return one.clusterId().equals(other.clusterId());
        }
        return one.clusterId().isEmpty() ? expects(other, one.id()) : expects(one, other.id());
    }

    private static boolean expects(NodeReport report, NodeId id) {
        return report.clusterId().isPresent()
                && (report.listed().contains(id)
                        || report.membership().member(id).isPresent());
    }
}
