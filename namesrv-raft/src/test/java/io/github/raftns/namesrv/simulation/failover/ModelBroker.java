package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;

import io.github.raftns.namesrv.broker.failover.FailoverService;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Models a broker of 5.3.3 with {@code allAckInSyncStateSet}. As a master it takes a message each second, and
 * acknowledges it once every replica that the controller may count as in sync has it.
 */
final class ModelBroker {
    static final String ONE_PROCESS_PER_EPOCH = "an epoch has one master process";
    static final String NOTHING_LOST = "a master has every acknowledged message";

    enum State {
        RUNNING,
        PAUSED,
        KILLED
    }

    final String address;

    /** The nodes that its requests and heartbeats do not reach. */
    final Set<Integer> cutFrom = new HashSet<>();

    State state = State.RUNNING;
    boolean behindFirewall;
    long extraOffset;

    // On its disk.
    long id;
    private BitSet messages = new BitSet();
    private int logEpoch = -1;

    // Of its process.
    private final FailoverWorld world;
    private long connection;
    private long master;
    private int epoch;
    private int inSyncEpoch;
    private Set<Long> inSync = new TreeSet<>();
    private final Set<Long> proposed = new TreeSet<>();
    private int seconds;

    ModelBroker(FailoverWorld world, String address) {
        this.world = world;
        this.address = address;
        this.connection = world.random.nextInt(Integer.MAX_VALUE);
        world.time.after(
                Duration.ofMillis(world.random.nextInt(1_000)),
                () -> world.time.every(Duration.ofSeconds(1), this::everySecond));
    }

    void kill() {
        closeConnections();
        state = State.KILLED;
        master = 0;
        epoch = 0;
        inSyncEpoch = 0;
    }

    void closeConnections() {
        reachable().forEach(node -> node.disconnected(connection));
        connection++;
    }

    ProbeResult probed() {
        if (behindFirewall || master == 0) {
            return ProbeResult.REFUSED;
        }
        return state == State.RUNNING ? ProbeResult.ANSWERED : ProbeResult.SILENT;
    }

    void notified(Map<String, String> fields) {
        long elected = Long.parseLong(fields.get("masterBrokerId"));
        if (state == State.RUNNING) {
            take(FailoverStatus.newBuilder()
                    .setMasterId(elected)
                    .setMasterEpoch(Integer.parseInt(fields.get("masterEpoch")))
                    .setSyncStateSetEpoch(Integer.parseInt(fields.get("syncStateSetEpoch")))
                    .addReplicas(
                            FailoverStatus.Replica.newBuilder().setId(elected).setInSync(true))
                    .build());
        }
    }

    private void everySecond() {
        if (state != State.RUNNING) {
            return;
        }
        boolean polls = ++seconds % 5 == 0;
        if (master == 0) {
            if (polls) {
                join();
            }
            return;
        }
        heartbeat();
        if (master == id) {
            replicate();
        }
        if (polls) {
            send(request(Kind.READ, id), reply -> {
                if (reply.getCode() == ControllerCode.BROKER_METADATA_NOT_EXIST) {
                    send(request(Kind.REGISTER, id), this::take);
                }
                take(reply);
            });
            registerRoute();
        }
    }

    private void join() {
        if (id == 0) {
            send(request(Kind.NEXT_ID, 0), next -> next.getGroupsList().forEach(group -> claim(group.getNextId())));
            return;
        }
        send(request(Kind.REGISTER, id), reply -> {
            take(reply);
            if (reply.getCode() == 0) {
                heartbeat();
                if (master == 0) {
                    send(request(Kind.ASK_FOR_ELECTION, id), this::take);
                }
            }
        });
    }

    private void claim(long next) {
        send(request(Kind.CLAIM_ID, next).setCheckCode(address), reply -> {
            if (reply.getCode() == 0) {
                id = next;
                join();
            }
        });
    }

    private void heartbeat() {
        FailoverHeartbeat heartbeat = FailoverHeartbeat.newBuilder()
                .setBroker(FailoverWorld.NAME.value())
                .setCluster("c1")
                .setId(id)
                .setAddress(address)
                .setEpoch(logEpoch)
                .setMaxOffset(messages.cardinality() + extraOffset)
                .setTimeoutMillis(10_000)
                .build();
        reachable().forEach(node -> node.heartbeat(heartbeat, connection));
    }

    private void registerRoute() {
        if (world.hasLeader() && !reachable().isEmpty()) {
            Brokers broker = Brokers.broker(FailoverWorld.NAME.value(), master == id ? 0 : id)
                    .at(address)
                    .versioned(new DataVersion(epoch, 1, seconds))
                    .with("orders");
            world.log.append(new RegisterBroker(broker.registration(), null, true, 0));
        }
    }

    private void replicate() {
        int message = world.acknowledged.length();
        Set<Long> following = new TreeSet<>();
        List<ModelBroker> replicas = world.brokers.stream()
                .filter(broker -> broker.state == State.RUNNING && broker.master == id && broker.epoch == epoch)
                .toList();
        replicas.forEach(replica -> following.add(replica.id));
        if (following.containsAll(inSync) && following.containsAll(proposed)) {
            checkMessages();
            messages.set(message);
            world.acknowledged.set(message);
        }
        for (ModelBroker replica : replicas) {
            replica.messages = (BitSet) messages.clone();
            replica.logEpoch = epoch;
        }
        if (!following.equals(inSync)) {
            proposed.addAll(following);
            send(
                    request(Kind.CHANGE_SET, id)
                            .addAllIds(following)
                            .setMasterEpoch(epoch)
                            .setSyncStateSetEpoch(inSyncEpoch),
                    this::take);
        }
    }

    private void take(FailoverReply reply) {
        if (reply.getCode() == 0 || reply.getCode() == ControllerCode.MASTER_STILL_EXIST) {
            take(reply.getGroups(0));
        }
    }

    private void take(FailoverStatus group) {
        if (group.getMasterId() != 0 && group.getMasterEpoch() > epoch) {
            master = group.getMasterId();
            epoch = group.getMasterEpoch();
            if (master == id) {
                world.lastMaster = id;
                if (!world.masterEpochs.add(epoch)) {
                    world.violations.add(ONE_PROCESS_PER_EPOCH);
                }
                checkMessages();
            }
        }
        if (master == id && group.getMasterEpoch() == epoch && group.getSyncStateSetEpoch() > inSyncEpoch) {
            inSyncEpoch = group.getSyncStateSetEpoch();
            inSync = group.getReplicasList().stream()
                    .filter(FailoverStatus.Replica::getInSync)
                    .map(FailoverStatus.Replica::getId)
                    .collect(Collectors.toSet());
            proposed.clear();
        }
    }

    private void checkMessages() {
        if (!world.acknowledged.stream().allMatch(messages::get)) {
            world.violations.add(NOTHING_LOST);
        }
    }

    private void send(FailoverRequest.Builder builder, Consumer<FailoverReply> next) {
        List<FailoverService> nodes = reachable();
        if (nodes.isEmpty()) {
            return;
        }
        long sentOn = connection;
        FailoverRequest request = builder.setAddress(address).build();
        nodes.get(world.random.nextInt(nodes.size()))
                .handle(request, address)
                .thenAccept(reply -> world.time.after(Duration.ofMillis(world.random.nextInt(20)), () -> {
                    if (state == State.RUNNING && connection == sentOn) {
                        next.accept(world.replies.apply(request, reply));
                    }
                }));
    }

    private List<FailoverService> reachable() {
        return IntStream.range(0, FailoverWorld.MEMBERS.size())
                .filter(node -> !cutFrom.contains(node) && !world.isHung(node))
                .mapToObj(world::node)
                .toList();
    }
}
