package io.github.raftns.namesrv.broker.address;

import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies that brokers are still at their stored addresses: each was heard from there within its lease, and no other
 * broker since. A broker may talk to only some nodes, so the members are asked about what this node has not heard.
 * Any thread; never blocks.
 */
public final class AddressVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(AddressVerifier.class);
    public static final Duration QUERY_TIMEOUT = Duration.ofMillis(500);

    /** The most queries to members in flight. Beyond that, addresses are verified from this node's records alone. */
    private static final int QUERIES_MAX = 256;

    public record Ports(
            Supplier<List<Member>> otherMembers,
            FailoverPeers peers,
            BrokerContacts contacts,
            Supplier<ReplicaRoles> roles,
            MonotonicClock clock) {}

    private final Ports ports;
    private final Duration defaultLease;
    private final Semaphore free = new Semaphore(QUERIES_MAX);

    public AddressVerifier(Ports ports, Duration defaultLease) {
        this.ports = ports;
        this.defaultLease = defaultLease;
    }

    public BrokerContacts contacts() {
        return ports.contacts();
    }

    /**
     * Returns the master that a slave may copy from: it is routed or merely hangs, of the same cluster, and verified.
     * If the slave uses this controller, it is also elected. The checks matter because a slave truncates its log to
     * match whichever broker is at the address.
     */
    public CompletionStage<Optional<ReplicaRecord>> masterOf(RouteView view, BrokerIdentity slave) {
        GroupView group = slave.id().isMaster() ? null : view.group(slave.name());
        ReplicaRecord master = group == null ? null : masterToCopyFrom(view, group);
        if (master == null
                || master.address().equals(slave.address())
                || !master.cluster().equals(slave.cluster())
                || mustFollowOtherMaster(view, slave, master.address())) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return verify(view, slave.name(), List.of(master.address()))
                .thenApply(verified -> verified.isEmpty() ? Optional.empty() : Optional.of(master));
    }

    /**
     * Returns even a master that is fenced for its silence, as stock would. A slave that is told of no master asks
     * again only at its next registration, and until then a synchronous master that has resumed fails its sends. In a
     * failover group, only the election says who is the master.
     */
    private static ReplicaRecord masterToCopyFrom(RouteView view, GroupView group) {
        ReplicaRecord holder = group.replicas().get(BrokerId.MASTER);
        return holder != null
                        && holder.isFencedForSilence()
                        && !view.failoverGroup(group.name()).exists()
                ? holder
                : group.routedMaster();
    }

    /** Returns whether a broker of a failover group wants the id 0, and has not registered with it yet. */
    public static boolean claimsMasterId(RouteView view, BrokerIdentity broker) {
        if (!broker.id().isMaster() || !view.failoverGroup(broker.name()).exists()) {
            return false;
        }
        ReplicaRecord holder = view.replica(broker.key());
        return holder == null || holder.isFencedAsGone() || !holder.address().equals(broker.address());
    }

    public ReplicaRoles roles() {
        return ports.roles().get();
    }

    /**
     * Returns the replicas to list when this connection asks for a name's member group. A starting broker tells the
     * first listed replica to copy from it, and a slave obeys. The request does not name its sender. So while a
     * failover group has no running master, the list is empty except on the connection of a registered replica.
     */
    public CompletionStage<SortedMap<BrokerId, BrokerAddress>> memberGroup(
            RouteView view, BrokerName name, SortedMap<BrokerId, BrokerAddress> replicas, long connection) {
        return verify(view, name, replicas.values()).thenCompose(verified -> {
            SortedMap<BrokerId, BrokerAddress> shown = new TreeMap<>(replicas);
            shown.values().retainAll(verified);
            Optional<BrokerAddress> master = Optional.ofNullable(view.replica(new BrokerKey(name, BrokerId.MASTER)))
                    .map(ReplicaRecord::address)
                    .filter(address -> address.equals(shown.get(BrokerId.MASTER)));
            return shown.isEmpty() || isOfReplica(connection, name, shown.values())
                    ? CompletableFuture.completedStage(shown)
                    : roles().lacksRunningMaster(name, master).thenApply(lacks -> lacks ? new TreeMap<>() : shown);
        });
    }

    private boolean isOfReplica(long connection, BrokerName name, Collection<BrokerAddress> replicas) {
        return replicas.stream()
                .flatMap(address -> ports.contacts().of(new BrokerSender(name, address)).stream())
                .anyMatch(last -> last.connection() == connection);
    }

    /** Returns the verified ones among these addresses. The members are asked only if this node cannot verify all. */
    public CompletionStage<Set<BrokerAddress>> verify(
            RouteView view, BrokerName name, Collection<BrokerAddress> addresses) {
        Supplier<Set<BrokerAddress>> verified = () -> addresses.stream()
                .filter(address -> isVerified(view, name, address))
                .collect(Collectors.toSet());
        Set<BrokerAddress> known = verified.get();
        if (known.containsAll(addresses) || !free.tryAcquire()) {
            return CompletableFuture.completedStage(known);
        }
        CompletableFuture<Void> enough = new CompletableFuture<>();
        FailoverCall query = FailoverCall.newBuilder()
                .addAllAddresses(addresses.stream().map(BrokerAddress::value).toList())
                .build();
        askMembers(query, (member, answer) -> {
                    if (verified.get().containsAll(addresses)) {
                        enough.complete(null); // a member that hangs then delays nothing
                    }
                })
                .whenComplete((all, fault) -> {
                    free.release();
                    if (fault != null) {
                        LOG.warn("the members could not be asked about the addresses of {}", name, fault);
                    }
                    enough.complete(null);
                });
        return enough.thenApply(asked -> verified.get());
    }

    /** Returns whether the address is verified by this node's records alone, without asking the members. */
    public boolean isVerified(RouteView view, BrokerName name, BrokerAddress address) {
        ReplicaRecord replica = view.replicaByAddress(name, address);
        long leaseMillis = replica != null && replica.heartbeatTimeoutMillis() > 0
                ? replica.heartbeatTimeoutMillis()
                : defaultLease.toMillis();
        return !isTaken(view, name, address)
                && !isDoubtfulMaster(view, name, address)
                && ports.contacts()
                        .at(address)
                        .filter(sender -> sender.ageMillis().orElse(Long.MAX_VALUE) < leaseMillis)
                        .isPresent();
    }

    /** A held group, as in provisional routes, has no valid election, so its master is judged by heartbeats. */
    private boolean isDoubtfulMaster(RouteView view, BrokerName name, BrokerAddress address) {
        return view.failoverGroup(name).isHeld()
                && isRoutedMaster(view, name, address)
                && roles().mayLackMessages(new BrokerSender(name, address));
    }

    /** Returns whether another broker was last heard there. For an elected master, replica ids are compared too. */
    private boolean isTaken(RouteView view, BrokerName name, BrokerAddress address) {
        return ports.contacts()
                .at(address)
                .filter(sender -> mustBeElectedMaster(view, name, address, sender.usesController())
                        ? sender.isOtherThan(
                                name, view.failoverGroup(name).roles().master())
                        : !sender.name().equals(name))
                .isPresent();
    }

    private static boolean mustBeElectedMaster(
            RouteView view, BrokerName name, BrokerAddress address, boolean usesController) {
        boolean isAddressOfElected = view.failoverGroup(name)
                .routedMaster()
                .filter(master -> master.address().equals(address))
                .isPresent();
        return isAddressOfElected || (usesController && claimsElectedRole(view, name, address));
    }

    /**
     * While the elected master is missing, routes show any broker that registers as id 0. One that uses this controller
     * may be deposed or have no role yet, and a slave that copied from it would delete acknowledged messages.
     */
    private static boolean claimsElectedRole(RouteView view, BrokerName name, BrokerAddress address) {
        return electedAddress(view, name).isPresent() && isRoutedMaster(view, name, address);
    }

    private static boolean isRoutedMaster(RouteView view, BrokerName name, BrokerAddress address) {
        return Optional.ofNullable(view.group(name))
                .map(GroupView::routedMaster)
                .filter(master -> master.address().equals(address))
                .isPresent();
    }

    private boolean mustFollowOtherMaster(RouteView view, BrokerIdentity slave, BrokerAddress routed) {
        return electedAddress(view, slave.name())
                        .filter(elected -> !elected.equals(routed))
                        .isPresent()
                && ports.contacts()
                        .at(slave.address())
                        .filter(Sender::usesController)
                        .isPresent();
    }

    /** The election of a held group may be out of date. */
    private static Optional<BrokerAddress> electedAddress(RouteView view, BrokerName name) {
        FailoverGroup group = view.failoverGroup(name);
        return group.isHeld() ? Optional.empty() : group.masterAddress();
    }

    /**
     * Sends a query to all other members, and records the senders that they report.
     *
     * @param answered receives each answer once its senders are recorded, on any thread
     */
    public CompletionStage<Void> askMembers(FailoverCall query, BiConsumer<NodeId, FailoverAnswer> answered) {
        long askedNanos = ports.clock().nanoTime();
        return CompletableFuture.allOf(ports.otherMembers().get().stream()
                .map(member -> ports.peers()
                        .callFailover(member, query, QUERY_TIMEOUT)
                        .thenAccept(answer -> answer.ifPresent(given -> {
                            ports.contacts().reported(given.getSendersList(), askedNanos);
                            answered.accept(member.id(), given);
                        }))
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }
}
