package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.address.Sender;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Gathers the {@link GroupFacts} from the state, from what this node has heard, and from the members. Thread-safe. */
final class GroupObserver {
    private final FailoverService.Ports ports;
    private final ControllerHeartbeats heartbeats;
    private final BrokerContacts contacts;
    private final StartingReplicas starting;
    private volatile Long portsOpenedNanos; // null before that

    GroupObserver(FailoverService.Ports ports, ControllerHeartbeats heartbeats) {
        this.ports = ports;
        this.heartbeats = heartbeats;
        this.contacts = ports.addresses().contacts();
        this.starting = new StartingReplicas(ports.clock(), ports.views()::view);
    }

    void portsOpened() {
        portsOpenedNanos = ports.clock().nanoTime();
    }

    boolean arePortsOpen() {
        return portsOpenedNanos != null;
    }

    GroupFacts facts(BrokerName name) {
        RouteView view = ports.views().view();
        FailoverGroup row = view.failoverGroup(name);
        SortedMap<Long, ReplicaContact> heard = heartbeats.contacts(name);
        Map<BrokerAddress, StartingReplicas.Start> starts = new HashMap<>();
        Map<BrokerAddress, Sender> heardFrom = new HashMap<>();
        Stream.concat(addressesOf(view, name), heard.values().stream().map(ReplicaContact::address))
                .distinct()
                .forEach(address -> {
                    starting.of(new BrokerSender(name, address)).ifPresent(start -> starts.put(address, start));
                    contacts.at(address).ifPresent(sender -> heardFrom.put(address, sender));
                });
        return new GroupFacts(
                row,
                heard,
                starts,
                heardFrom,
                registered(view, name),
                view.configuration().settings().isOn(ClusterSetting.ELECT_UNCLEAN_MASTER),
                view.configuration().membership().featureLevel() >= Membership.CONFIRMED_OFFSET_FEATURE_LEVEL,
                portsOpenedNanos == null
                        ? 0
                        : TimeUnit.NANOSECONDS.toMillis(ports.clock().nanoTime() - portsOpenedNanos),
                ports.wallClock().millis());
    }

    /** Records a request for an id or a role as a sign of life. Only the leader sees all such requests. */
    void requested(FailoverRequest request) {
        startingSender(request).ifPresent(broker -> {
            // A claim may be refused or be a late retry, so it does not show that the replica with that id is starting.
            starting.asked(broker, request.getKind() == Kind.CLAIM_ID ? Sender.NO_ID : request.getId());
            if (request.getKind() != Kind.ASK_FOR_ELECTION) { // that request carries no address
                contacts.requestedAtController(broker, request.getId());
            }
        });
    }

    /** Notes that a reply gives its broker a role, and returns it. */
    FailoverReply replied(FailoverRequest request, FailoverReply reply) {
        if (request.getKind() != Kind.CLAIM_ID
                && reply.getGroupsList().stream().anyMatch(group -> group.getMasterId() != FailoverGroup.NO_MASTER)) {
            startingSender(request).ifPresent(starting::gotRole);
        }
        return reply;
    }

    /** Adds what the other members have heard of these names and at their addresses. It completes on any thread. */
    CompletionStage<Void> askMembers(List<BrokerName> names) {
        RouteView view = ports.views().view();
        FailoverCall query = FailoverCall.newBuilder()
                .addAllNames(names.stream().map(BrokerName::value).toList())
                .addAllAddresses(names.stream()
                        .flatMap(name -> addressesOf(view, name))
                        .map(BrokerAddress::value)
                        .distinct()
                        .toList())
                .build();
        return ports.addresses()
                .askMembers(query, (member, answer) -> heartbeats.reportedBy(member, answer.getHeardList()));
    }

    /** Only the leader is asked, because a former leader does not learn that the broker has got its role. */
    CompletionStage<Boolean> askLeaderIfLacksRole(BrokerSender broker) {
        FailoverCall query =
                FailoverCall.newBuilder().addNames(broker.name().value()).build();
        CompletionStage<Optional<FailoverAnswer>> answer = ports.leadership()
                .current()
                .leader()
                .filter(leader -> !leader.id().equals(ports.self()))
                .map(leader -> ports.peers().callFailover(leader, query, AddressVerifier.QUERY_TIMEOUT))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.of(report(query))));
        return answer.thenApply(given -> given.filter(report -> report.getAddressesWithoutRoleList()
                        .contains(broker.address().value()))
                .isPresent());
    }

    /** Answers another member's query with this node's heartbeats and senders. */
    FailoverAnswer report(FailoverCall query) {
        return FailoverAnswer.newBuilder()
                .addAllHeard(heartbeats.report(query.getNamesList()))
                .addAllAddressesWithoutRole(
                        ports.leadership().current().isLeader()
                                ? addressesWithoutRole(query.getNamesList())
                                : List.of())
                .setKnowsSenders(true)
                .addAllSenders(contacts.report(query.getAddressesList()))
                .build();
    }

    private List<String> addressesWithoutRole(List<String> names) {
        return names.stream()
                .map(name -> facts(new BrokerName(name)))
                .flatMap(facts -> facts.starts().keySet().stream().filter(facts::lacksRoleAt))
                .map(BrokerAddress::value)
                .toList();
    }

    private Optional<BrokerSender> startingSender(FailoverRequest request) {
        Optional<BrokerAddress> address = switch (request.getKind()) {
            case CLAIM_ID, REGISTER -> Optional.of(new BrokerAddress(request.getAddress()));
            case ASK_FOR_ELECTION ->
                Optional.ofNullable(ports.views()
                                .view()
                                .failoverGroup(new BrokerName(request.getBroker()))
                                .replicas()
                                .get(request.getId()))
                        .map(FailoverGroup.Replica::address);
            default -> Optional.empty();
        };
        return address.map(found -> new BrokerSender(new BrokerName(request.getBroker()), found));
    }

    private static Stream<BrokerAddress> addressesOf(RouteView view, BrokerName name) {
        return Stream.concat(
                view.failoverGroup(name).replicas().values().stream().map(FailoverGroup.Replica::address),
                registered(view, name).stream().map(ReplicaRecord::address));
    }

    private static Collection<ReplicaRecord> registered(RouteView view, BrokerName name) {
        GroupView group = view.group(name);
        return group == null ? List.of() : group.replicas().values();
    }
}
