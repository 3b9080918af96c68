package io.github.raftns.e2e.sidebyside;

import static io.github.raftns.e2e.sidebyside.SimulatedGroup.MASTER;
import static io.github.raftns.e2e.sidebyside.SimulatedGroup.SLAVE;

import io.github.raftns.e2e.sidebyside.SimulatedBroker.Config;
import io.github.raftns.e2e.sidebyside.SimulatedBroker.Mode;
import io.github.raftns.e2e.sidebyside.SimulatedBroker.Store;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.RawRegistration.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.awaitility.Awaitility;

/**
 * Draws and performs what happens to two broker names that share a pool of addresses: changes and deletions of topics,
 * wipes, stops, kills, restarts and failovers. The steps depend on the seed alone, never on a reply or on the time.
 * Used by one thread at a time.
 */
final class RandomOperations {
    private static final int ADDRESSES = 5;
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);

    private final Servers servers;
    private final Random random;
    private final List<String> topics;
    private final List<SimulatedGroup> groups = new ArrayList<>();
    private final List<HostPort> addresses = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final Connections operator = new Connections();

    /** @param number tells these names and addresses from those of the others that run at the same time */
    RandomOperations(Servers servers, long seed, int number, String prefix, List<String> topics)
            throws IOException, InterruptedException {
        this.servers = servers;
        this.random = new Random(seed);
        this.topics = topics;
        boolean oneCluster = random.nextBoolean();
        for (String letter : List.of("a", "b")) {
            boolean is5 = random.nextBoolean();
            Config config = new Config(
                    prefix + "C" + number + (oneCluster ? "" : letter),
                    prefix + "b" + number + letter,
                    is5 ? ClientVersion.V5_5_0 : ClientVersion.V4_9_7,
                    pick(is5 ? List.of(Mode.values()) : List.of(Mode.FORCED, Mode.QUERYING)),
                    is5 && random.nextBoolean());
            groups.add(new SimulatedGroup(
                    servers,
                    config,
                    topics.stream().filter(topic -> random.nextInt(3) > 0).toList()));
            steps.add(config.toString());
        }
        for (int host = 1; host <= ADDRESSES; host++) {
            BrokerListener listener = BrokerListener.open("127.10." + number + "." + host, 0);
            addresses.add(listener.address());
            listener.close();
        }
    }

    List<SimulatedGroup> groups() {
        return List.copyOf(groups);
    }

    /** Returns the steps so far, one on a line. */
    String steps() {
        return String.join("\n", steps);
    }

    /** Performs the steps. Afterwards each name has a master or no replica at all. */
    void run(int count) throws IOException, InterruptedException {
        for (SimulatedGroup group : groups) {
            startMaster(group);
            if (random.nextBoolean()) {
                startSlave(group);
            }
        }
        for (int step = 0; step < count; step++) {
            step(pick(groups));
        }
        for (SimulatedGroup group : groups) {
            if (group.replica(MASTER).isEmpty() && !group.replicas().isEmpty()) {
                startMaster(group);
            }
        }
    }

    private void step(SimulatedGroup group) throws IOException, InterruptedException {
        if (group.replica(MASTER).isEmpty() && random.nextInt(3) > 0) {
            if (group.replica(SLAVE).isPresent() && random.nextInt(3) == 0) {
                log(group, "the slave becomes master");
                group.promoteSlave();
            } else {
                startMaster(group);
            }
            return;
        }
        switch (random.nextInt(12)) {
            case 0, 1 -> putTopic(group);
            case 2, 3 -> deleteTopic(group);
            case 4, 5 -> changePermission(group);
            case 6 -> heartbeat(group);
            case 7 -> startOrEndSlave(group);
            case 8 -> reconnect(group);
            case 9 -> replaceByOtherName(group);
            default -> endMaster(group);
        }
    }

    private void putTopic(SimulatedGroup group) throws IOException, InterruptedException {
        Optional<SimulatedBroker> master = group.replica(MASTER);
        if (master.isPresent()) {
            Topic topic = Topic.of(pick(topics)).queues(1 + random.nextInt(8)).permission(pick(List.of(2, 4, 6, 6)));
            log(group, "the master gets " + topic);
            master.get().put(topic);
            group.noteTopics();
        }
    }

    /** Deletes a topic from a cluster as {@code mqadmin} does. A master that keeps it has had it created again. */
    private void deleteTopic(SimulatedGroup group) throws IOException, InterruptedException {
        String topic = pick(topics);
        String cluster = group.config().cluster();
        for (SimulatedGroup each : groups) {
            if (each.config().cluster().equals(cluster)) {
                boolean kept = random.nextBoolean();
                log(each, topic + " is deleted" + (kept ? ", but the master keeps it" : ""));
                each.replica(MASTER).filter(master -> !kept).ifPresent(master -> master.delete(topic));
                each.noteDeletion(topic);
            }
        }
        tellAll(Ask.of(Codes.DELETE_TOPIC).with("topic", topic).with("clusterName", cluster));
    }

    private void changePermission(SimulatedGroup group) throws IOException, InterruptedException {
        boolean wipe = random.nextInt(4) > 0;
        log(group, wipe ? "write permission is wiped" : "write permission is added");
        tellAll(Ask.of(wipe ? Codes.WIPE : Codes.ADD_WRITE)
                .with("brokerName", group.config().name()));
        if (wipe) {
            group.noteWipe();
        } else {
            group.noteAddedWrite();
        }
    }

    private void heartbeat(SimulatedGroup group) throws IOException, InterruptedException {
        log(group, "the slave copies the master's table, and all send a heartbeat");
        if (group.replica(MASTER).isPresent()) {
            group.replica(SLAVE).ifPresent(slave -> slave.load(group.store()));
        }
        for (SimulatedBroker broker : group.replicas()) {
            broker.heartbeat();
        }
    }

    /** One lost connection must end neither a wipe nor a deletion. */
    private void reconnect(SimulatedGroup group) throws IOException, InterruptedException {
        Optional<SimulatedBroker> master = group.replica(MASTER);
        if (master.isPresent()) {
            int node = random.nextInt(servers.nodes().size());
            log(group, "the master reconnects to node " + (node + 1) + " and registers");
            master.get().disconnect(servers.nodes().get(node));
            master.get().register();
        }
    }

    private void startOrEndSlave(SimulatedGroup group) throws IOException, InterruptedException {
        if (group.replica(SLAVE).isPresent()) {
            end(group, SLAVE, random.nextBoolean());
        } else {
            startSlave(group);
        }
    }

    private void startSlave(SimulatedGroup group) throws IOException, InterruptedException {
        start(group, SLAVE, freeAddress(), group.store());
    }

    /** Kills a master and gives its address to a broker of the other name at once. */
    private void replaceByOtherName(SimulatedGroup group) throws IOException, InterruptedException {
        SimulatedGroup other = groups.get(1 - groups.indexOf(group));
        Optional<HostPort> address = group.replica(MASTER).map(SimulatedBroker::address);
        if (address.isPresent() && other.replica(SLAVE).isEmpty()) {
            end(group, MASTER, false);
            start(other, SLAVE, address.get(), other.store());
        }
    }

    private void endMaster(SimulatedGroup group) throws IOException, InterruptedException {
        Optional<HostPort> address = group.replica(MASTER).map(SimulatedBroker::address);
        if (address.isEmpty()) {
            return;
        }
        end(group, MASTER, random.nextInt(3) == 0);
        int draw = random.nextInt(6);
        if (draw == 0 && !group.isWiped()) {
            // It may or may not count as a new process, which makes no difference with this table and no wipe.
            start(group, MASTER, address.get(), group.store());
        } else if (draw < 4) {
            startMaster(group, address.get());
        }
    }

    private void startMaster(SimulatedGroup group) throws IOException, InterruptedException {
        startMaster(group, freeAddress());
    }

    /** Starts a master that raftns must recognise as a new process, perhaps with fewer topics or a lower version. */
    private void startMaster(SimulatedGroup group, HostPort address) throws IOException, InterruptedException {
        NavigableMap<String, Topic> table = new TreeMap<>(group.store().topics());
        if (random.nextBoolean()) {
            topics.stream().filter(topic -> random.nextInt(3) == 0).forEach(table::remove);
        }
        boolean lower = random.nextBoolean();
        Optional<Replica> predecessor =
                group.killedMaster().filter(killed -> killed.address().equals(address.toString()));
        if (!lower && predecessor.isPresent()) {
            log(group, "raftns removes the killed master");
            awaitRemoval(predecessor.get());
        }
        start(
                group,
                MASTER,
                address,
                new Store(lower ? group.nextLowerVersion() : group.store().version(), table));
    }

    private void awaitRemoval(Replica killed) {
        Awaitility.await("the removal of " + killed)
                .pollInSameThread()
                .atMost(REMOVAL_TIMEOUT)
                .until(() -> !operator.require(servers.nodes().get(0), killed.group())
                        .body()
                        .contains(MASTER + ":" + Json.quoted(killed.address())));
    }

    private void start(SimulatedGroup group, long id, HostPort address, Store store)
            throws IOException, InterruptedException {
        List<String> held = topics.stream().filter(store.topics()::containsKey).toList();
        log(group, "id " + id + " starts at " + address + " with version " + store.version() + " and " + held);
        group.start(id, BrokerListener.open(address.host(), address.port()), store);
    }

    private void end(SimulatedGroup group, long id, boolean clean) throws IOException, InterruptedException {
        log(group, "id " + id + (clean ? " stops" : " is killed"));
        group.end(id, clean);
    }

    private HostPort freeAddress() {
        List<HostPort> free = new ArrayList<>(addresses);
        groups.forEach(group -> group.replicas().forEach(broker -> free.remove(broker.address())));
        return pick(free);
    }

    private void tellAll(Ask ask) throws IOException, InterruptedException {
        for (HostPort server : servers.all()) {
            operator.require(server, ask);
        }
    }

    private void log(SimulatedGroup group, String step) {
        steps.add(group.config().name() + ": " + step);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Ends all brokers without unregistering them. */
    void close() throws IOException, InterruptedException {
        operator.close();
        for (SimulatedGroup group : groups) {
            for (SimulatedBroker broker : group.replicas()) {
                broker.close();
            }
        }
    }
}
