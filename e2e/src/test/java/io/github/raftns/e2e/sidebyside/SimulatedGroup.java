package io.github.raftns.e2e.sidebyside;

import io.github.raftns.e2e.sidebyside.SimulatedBroker.Config;
import io.github.raftns.e2e.sidebyside.SimulatedBroker.Store;
import io.github.raftns.testkit.RawRegistration.Topic;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs the master and the slave of one broker name. From what was done to them, and without asking a server, it
 * derives what their routes must be and where stock may differ. Used by one thread at a time.
 */
final class SimulatedGroup {
    static final long MASTER = 0;
    static final long SLAVE = 1;

    private static final int WRITE = 2;
    private static final long FIRST_VERSION = 1_000;

    private final Servers servers;
    private final Config config;
    private final NavigableMap<Long, SimulatedBroker> running = new TreeMap<>();
    /** The topics that any replica has had since the name last had no replica, and that were not deleted since. */
    private final Set<String> keptByStock = new TreeSet<>();

    private Store disk;
    private long lowestVersion = FIRST_VERSION;
    private Replica killedMaster; // null unless the last master was killed
    private boolean wiped;
    private boolean writeAdded;

    SimulatedGroup(Servers servers, Config config, List<String> topics) {
        this.servers = servers;
        this.config = config;
        NavigableMap<String, Topic> table = new TreeMap<>();
        ownTopics().forEach(topic -> table.put(topic, Topic.of(topic).permission(7)));
        topics.forEach(topic -> table.put(topic, Topic.of(topic)));
        this.disk = new Store(FIRST_VERSION, table);
    }

    Config config() {
        return config;
    }

    /** Returns the topics that every broker has and that cannot be deleted. */
    List<String> ownTopics() {
        return List.of(config.name(), config.cluster(), "SELF_TEST_TOPIC", "OFFSET_MOVED_EVENT");
    }

    Optional<SimulatedBroker> replica(long id) {
        return Optional.ofNullable(running.get(id));
    }

    List<SimulatedBroker> replicas() {
        return List.copyOf(running.values());
    }

    /** Returns the master's table, or the one that it left on its disk. */
    Store store() {
        return replica(MASTER).map(SimulatedBroker::store).orElse(disk);
    }

    /** Returns the last master if it was killed, in which case raftns may not have removed it yet. */
    Optional<Replica> killedMaster() {
        return Optional.ofNullable(killedMaster);
    }

    /** Returns a data version below all that the name has reported. */
    long nextLowerVersion() {
        lowestVersion--;
        return lowestVersion;
    }

    void start(long id, BrokerListener listener, Store store) throws IOException, InterruptedException {
        SimulatedBroker broker = new SimulatedBroker(servers, config, id, listener, store);
        running.put(id, broker);
        if (id == MASTER) {
            newMaster();
        }
        noteTopics();
        broker.register();
    }

    void promoteSlave() throws IOException, InterruptedException {
        SimulatedBroker slave = running.remove(SLAVE);
        running.put(MASTER, slave);
        newMaster();
        slave.promote();
    }

    private void newMaster() {
        killedMaster = null;
        wiped = false;
        writeAdded = false;
    }

    void end(long id, boolean clean) throws IOException, InterruptedException {
        SimulatedBroker broker = running.remove(id);
        if (id == MASTER) {
            disk = broker.store();
            killedMaster = clean ? null : broker.replica();
        }
        if (running.isEmpty()) {
            keptByStock.clear();
        }
        if (clean) {
            broker.stop();
        } else {
            broker.kill();
        }
    }

    /** Records the topics that the replicas have now, any of which stock may keep. */
    void noteTopics() {
        running.values()
                .forEach(broker -> keptByStock.addAll(broker.store().topics().keySet()));
    }

    void noteDeletion(String topic) {
        keptByStock.remove(topic);
        noteTopics();
    }

    void noteWipe() {
        wiped = true;
    }

    void noteAddedWrite() {
        wiped = false;
        writeAdded = true;
    }

    boolean isWiped() {
        return wiped;
    }

    /** Returns whether the topic must have a route to this name. Applies only if it has a master or no replica. */
    boolean serves(String topic) {
        return running.containsKey(MASTER) && store().topics().containsKey(topic);
    }

    /** Returns whether stock may still route a topic that the master lacks, because some replica always stayed. */
    boolean isFormer(String topic) {
        return !serves(topic) && keptByStock.contains(topic);
    }

    /** Returns the permission that raftns must show for a topic, given the one that stock shows. */
    int permission(String topic, int inStock) {
        int permission =
                writeAdded && serves(topic) ? store().topics().get(topic).permission() : inStock;
        return wiped ? permission & ~WRITE : permission;
    }
}
