package io.github.raftns.namesrv.simulation;

import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.brokerOf;
import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.epochOf;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.store.memory.MemoryStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records what really happened, whatever the nodes believe: the log applied as soon as it is committed, every contact
 * with a broker, and every reply. The invariants check against it.
 */
final class GroundTruth implements PeerTrafficListener {
    /** How long requests are remembered, which is longer than any timeout in use plus the delay of a message. */
    private static final long MEMORY = 60 * EventScheduler.SECOND;

    /** Records that a node received a request of a broker while its view had this epoch of the broker. */
    record Sign(long at, int node, Epoch epoch, boolean ofTheLiving) {}

    /** One stretch of time in which a registration was in the state. */
    static final class Stay {
        final BrokerIdentity identity;
        final Epoch epoch;
        long until = Long.MAX_VALUE;
        /** The last view that had the registration. */
        RouteView view;

        Stay(BrokerIdentity identity, Epoch epoch) {
            this.identity = identity;
            this.epoch = epoch;
        }
    }

    /** Identifies a pair of a broker and a node. */
    private record Turn(BrokerIdentity broker, int node) {}

    /** One process of a broker. */
    record Incarnation(BrokerIdentity broker, int process) {}

    private record Question(int leader, Member member, BrokerKey broker, Epoch epoch) {}

    private final EventScheduler world;
    private final NodeOverrides overrides;
    private final List<SimulatedBroker> brokers = new ArrayList<>();
    private final Map<BrokerAddress, SimulatedBroker> owners = new HashMap<>();
    private final Map<BrokerKey, Deque<Sign>> signs = new HashMap<>();
    private final Map<BrokerKey, List<Stay>> stays = new TreeMap<>();
    private final Map<BrokerIdentity, Long> unregistrations = new HashMap<>();
    private final Map<BrokerIdentity, Long> left = new HashMap<>();
    private final Map<Turn, Long> unregistrationsRead = new HashMap<>();
    private final Map<Turn, Long> answeredWithoutLeader = new HashMap<>();
    private final Map<Turn, Long> handedOver = new HashMap<>();
    private final Map<Incarnation, Long> unregisteredAt = new HashMap<>();
    private final Map<Incarnation, Long> lastHandedOver = new HashMap<>();
    private final Map<BrokerKey, Long> echoes = new HashMap<>();
    private final Map<BrokerIdentity, Long> firstOnConnection = new HashMap<>();
    private final Map<Question, Long> asked = new HashMap<>();
    private final List<StateDigest> digests = new ArrayList<>();
    private final StateMachine machine = new StateMachine(new MemoryStore());
    private final RouteViewHolder views = new RouteViewHolder();
    private final List<String> answersContradicted = new ArrayList<>();
    private long connections;
    private int applied;

    /** @param overrides decide how state machines read log entries */
    GroundTruth(EventScheduler world, NodeOverrides overrides) {
        this.world = world;
        this.overrides = overrides;
    }

    void add(SimulatedBroker broker) {
        brokers.add(broker);
    }

    List<SimulatedBroker> brokers() {
        return brokers;
    }

    SimulatedBroker owner(BrokerIdentity broker) {
        return owners.get(broker.address());
    }

    long nextConnection() {
        connections++;
        return connections;
    }

    RouteView view() {
        return views.view();
    }

    StateDigest digestAt(int index) {
        return digests.get(index - 1);
    }

    int applied() {
        return applied;
    }

    /** Applies one committed entry. */
    CommittedEntry apply(SimulatedRaft.Entry entry) {
        RouteView before = view();
        Batch batch = machine.begin();
        Outcome outcome = batch.apply(new LogIndex(applied + 1L), entry.term(), entry.read(overrides, before));
        AppliedBatch done = batch.commit();
        views.publish(done.applied(), done.changes());
        applied++;
        digests.add(done.applied().digest());
        noteStays();
        return new CommittedEntry(entry.term(), entry.command(), outcome, before, view());
    }

    private void noteStays() {
        Map<BrokerKey, ReplicaRecord> replicas = new HashMap<>();
        views.view()
                .groups()
                .forEach(group -> group.replicas().values().forEach(each -> replicas.put(each.key(), each)));
        stays.forEach((key, list) -> {
            Stay last = list.get(list.size() - 1);
            ReplicaRecord now = replicas.get(key);
            boolean same = now != null
                    && now.epoch().equals(last.epoch)
                    && now.identity().equals(last.identity);
            if (last.until == Long.MAX_VALUE) {
                if (same) {
                    last.view = view();
                } else {
                    last.until = world.now();
                }
            }
        });
        replicas.forEach((key, replica) -> {
            List<Stay> list = stays.computeIfAbsent(key, any -> new ArrayList<>());
            if (list.isEmpty() || list.get(list.size() - 1).until != Long.MAX_VALUE) {
                Stay begins = new Stay(replica.identity(), replica.epoch());
                begins.view = view();
                list.add(begins);
            }
        });
    }

    /** Records that a node has received a request of the broker, under the epoch that the node's view has. */
    void sign(BrokerIdentity identity, SimulatedNode node) {
        noteIfWithoutLeader(identity, node);
        ReplicaRecord shown = node.views().view().replica(identity.key());
        if (shown != null && shown.identity().equals(identity)) {
            Deque<Sign> known = signs.computeIfAbsent(identity.key(), any -> new ArrayDeque<>());
            known.addLast(new Sign(world.now(), node.number(), shown.epoch(), runs(identity)));
            while (known.getFirst().at() < world.now() - MEMORY) {
                known.removeFirst();
            }
        }
    }

    private void noteIfWithoutLeader(BrokerIdentity identity, SimulatedNode node) {
        if (node.answersWithoutLeader() && !owner(identity).manner().isNative()) {
            answeredWithoutLeader.put(new Turn(identity, node.number()), world.now());
        }
    }

    /** Returns whether the reply to a request that was sent then may have come from provisional routes. */
    boolean isProvisional(BrokerIdentity identity, SimulatedNode node, long sent) {
        return answeredWithoutLeader.getOrDefault(new Turn(identity, node.number()), -1L) >= sent;
    }

    private boolean runs(BrokerIdentity identity) {
        SimulatedBroker broker = owner(identity);
        return broker.state() == SimulatedBroker.State.RUNNING
                && broker.identities().contains(identity);
    }

    /** Records that a forwarded request of a broker reaches a leader, which cannot know how old it is. */
    @Override
    public void forwarded(LeaderRequest request) {
        if (request instanceof LeaderRequest.Confirm confirm) {
            echoes.put(confirm.broker(), world.now());
        } else if (request instanceof LeaderRequest.Offer offer) {
            echoes.put(offer.broker(), world.now());
        } else if (request instanceof LeaderRequest.Register register) {
            echoes.put(register.registration().broker().key(), world.now());
            if (register.arrival().newConnection()) {
                firstOnConnection.put(register.registration().broker(), world.now());
            }
        } else if (request instanceof LeaderRequest.Update update) {
            echoes.put(update.changes().broker().key(), world.now());
        }
    }

    /** A registration that changes nothing renews the lease when the leader confirms it. */
    @Override
    public void answered(LeaderRequest request, Outcome outcome) {
        if (request instanceof LeaderRequest.Register register && outcome instanceof Outcome.Unchanged) {
            echoes.put(register.registration().broker().key(), world.now());
        }
    }

    @Override
    public void handedOver(SimulatedNode by, LeaderRequest request) {
        forwarded(request);
        if (request instanceof LeaderRequest.Register register) {
            handedOver.put(new Turn(register.registration().broker(), by.number()), world.now());
            lastHandedOver.put(senderOf(register.registration()), world.now());
        }
    }

    /** Returns whether no registration of the broker on a new connection has been forwarded in the last ten seconds. */
    boolean hasOnlyRepeated(BrokerIdentity broker) {
        return world.now() - firstOnConnection.getOrDefault(broker, 0L) > 10 * EventScheduler.SECOND;
    }

    Incarnation senderOf(Registration registration) {
        BrokerIdentity broker = registration.broker();
        return new Incarnation(
                broker, owner(broker).processOf(registration.table().version()));
    }

    boolean isOfFormerProcess(Registration registration) {
        return senderOf(registration).process() != owner(registration.broker()).processNumber();
    }

    /** Returns when a node last gave a registration of that process to the leader, or a negative number. */
    long lastHandedOver(Incarnation sender) {
        return lastHandedOver.getOrDefault(sender, -1L);
    }

    /** Records that the unregistration of the broker's latest process was committed or acknowledged. */
    void unregistered(BrokerIdentity broker) {
        unregisteredAt.putIfAbsent(new Incarnation(broker, owner(broker).processNumber()), world.now());
    }

    /** Returns when that first happened to the process. */
    Optional<Long> unregisteredAt(Incarnation process) {
        return Optional.ofNullable(unregisteredAt.get(process));
    }

    void unregistrationRead(BrokerIdentity identity, SimulatedNode by) {
        noteIfWithoutLeader(identity, by);
        unregistrationsRead.put(new Turn(identity, by.number()), world.now());
    }

    /**
     * Returns whether some node passed a registration of the broker to the leader, and had not read the broker's
     * unregistration by then.
     */
    boolean registrationWasOnItsWay(BrokerIdentity identity) {
        return handedOver.entrySet().stream()
                .filter(each -> each.getKey().broker().equals(identity))
                .anyMatch(each -> each.getValue() <= unregistrationsRead.getOrDefault(each.getKey(), Long.MAX_VALUE));
    }

    @Override
    public void asked(SimulatedNode leader, Member member, LivenessQuery query) {
        query.getSuspectsList().stream()
                .map(LivenessQuery.Suspect::getRegistration)
                .forEach(each ->
                        asked.put(new Question(leader.number(), member, brokerOf(each), epochOf(each)), world.now()));
    }

    /** When that leader last asked the member for the registration; a negative number when it never did. */
    long lastAsked(SimulatedNode leader, Member member, BrokerKey broker, Epoch epoch) {
        return asked.getOrDefault(new Question(leader.number(), member, broker, epoch), -1L);
    }

    /** Returns when a forwarded request of the broker last reached a leader, or 0 if none has. */
    long echo(BrokerKey key) {
        return echoes.getOrDefault(key, 0L);
    }

    Iterable<Sign> signs(BrokerKey key) {
        return signs.getOrDefault(key, new ArrayDeque<>());
    }

    /** Returns the time from an unregistration to the first request of the broker's next process. */
    long restartNanos() {
        return overrides.restartNanos();
    }

    void started(SimulatedBroker broker) {
        broker.identities().forEach(each -> {
            owners.put(each.address(), broker);
            unregistrations.remove(each);
            left.remove(each);
            unregistrationsRead.keySet().removeIf(turn -> turn.broker().equals(each));
            handedOver.keySet().removeIf(turn -> turn.broker().equals(each));
        });
    }

    void unregistrationAnswered(BrokerIdentity identity) {
        unregistrations.putIfAbsent(identity, world.now());
        unregistered(identity);
        ReplicaRecord replica = view().replica(identity.key());
        SimulatedBroker broker = owner(identity);
        if (broker.manner().isNative()
                && replica != null
                && replica.dataVersion().timestamp() == broker.dataVersion().timestamp()) {
            answersContradicted.add(identity + " was told that it is unregistered, and has epoch " + replica.epoch());
        }
    }

    void left(List<BrokerIdentity> gone) {
        gone.stream().filter(unregistrations::containsKey).forEach(each -> left.put(each, world.now()));
    }

    /** Returns the brokers whose unregistration has succeeded, each with the time at which its process then ended. */
    Map<BrokerIdentity, Long> left() {
        return left;
    }

    /**
     * Checks a node's acknowledgement of a registration against what the state really held.
     *
     * @param topics the topics that were acknowledged to the broker, and that it still has
     */
    void registrationAnswered(BrokerIdentity identity, Collection<TopicName> topics, SimulatedNode node, long sent) {
        // A node's view may be as old as its last leader contact. With an older contact, it asks the leader.
        long from = sent - 1_400 * EventScheduler.MILLI;
        boolean stood = stays.getOrDefault(identity.key(), List.of()).stream()
                .anyMatch(stay -> stay.identity.equals(identity)
                        && stay.until >= from
                        && topics.stream().allMatch(topic -> stay.view.topic(identity.name(), topic) != null));
        if (!stood) {
            answersContradicted.add(identity + " was told by n" + node.number()
                    + " that it is registered with " + topics + ", and was not since "
                    + (double) from / EventScheduler.SECOND);
        }
    }

    /** A node told a native broker that this registration of it has gone for good. */
    void goneAnswered(BrokerIdentity identity, Epoch epoch, SimulatedNode node) {
        boolean stands = stays.getOrDefault(identity.key(), List.of()).stream()
                .anyMatch(stay -> stay.epoch.equals(epoch) && stay.until == Long.MAX_VALUE);
        if (stands) {
            answersContradicted.add(identity + " was told by n" + node.number() + " that its registration of epoch "
                    + epoch + " has gone, and it stands");
        }
    }

    List<String> answersContradicted() {
        return answersContradicted;
    }
}
