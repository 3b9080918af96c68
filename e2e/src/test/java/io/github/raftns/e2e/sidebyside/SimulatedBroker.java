package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.RawRegistration.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.awaitility.Awaitility;

/**
 * Acts as one process of a stock broker. It has a topic table with a data version, a connection to each server, and a
 * listener that answers probes. Used by one thread at a time.
 */
final class SimulatedBroker {
    private static final int CHUNK_TOPICS = 3;
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);

    /** Lists the settings that decide what a broker sends in each period. */
    enum Mode {
        /** The whole table, which is the default. */
        FORCED,
        /** With {@code forceRegister=false}: a query of its version, and the table if a server asks for it. */
        QUERYING,
        /** With {@code enableSplitRegistration}: the table in chunks, each under a new data version. */
        SPLIT
    }

    /** Holds what all brokers of one name have in common. */
    record Config(String cluster, String name, ClientVersion release, Mode mode, boolean actingMaster) {}

    /** Holds what a broker keeps on its disk. */
    record Store(long version, NavigableMap<String, Topic> topics) {
        Store {
            topics = new TreeMap<>(topics);
        }
    }

    private final Servers servers;
    private final Config config;
    private final BrokerListener listener;
    private final Connections connections = new Connections();
    private final NavigableMap<String, Topic> topics = new TreeMap<>();
    private Replica replica;
    private long version;

    SimulatedBroker(Servers servers, Config config, long id, BrokerListener listener, Store store) {
        this.servers = servers;
        this.config = config;
        this.listener = listener;
        this.replica = new Replica(
                config.cluster(), config.name(), id, listener.address().toString(), config.release(), HeaderForm.JSON);
        load(store);
    }

    HostPort address() {
        return listener.address();
    }

    Replica replica() {
        return replica;
    }

    Store store() {
        return new Store(version, topics);
    }

    /** Replaces the table and its version, as a slave does when it copies its master's. */
    void load(Store store) {
        topics.clear();
        topics.putAll(store.topics());
        version = store.version();
    }

    /** Creates or changes a topic, and reports that topic alone. */
    void put(Topic topic) throws IOException, InterruptedException {
        topics.put(topic.name(), topic);
        version++;
        report(List.of(topic));
    }

    /** Deletes a topic. A broker tells no server of that. */
    void delete(String topic) {
        if (topics.remove(topic) != null) {
            version++;
        }
    }

    /** Reports the whole table under a new version, as after a change of {@code brokerPermission}. */
    void registerNewVersion() throws IOException, InterruptedException {
        version++;
        register();
    }

    /** Takes id 0, as after an election by DLedger. */
    void promote() throws IOException, InterruptedException {
        replica = replica.id(0);
        register();
    }

    /** Does what the broker does every 30 s. Only raftns is queried, so that stock's answer cannot hide a wrong one. */
    void heartbeat() throws IOException, InterruptedException {
        if (config.mode() != Mode.QUERYING || isTableWanted()) {
            register();
        }
    }

    private boolean isTableWanted() throws IOException, InterruptedException {
        boolean wanted = false;
        for (HostPort node : servers.nodes()) {
            wanted |= Boolean.parseBoolean(
                    connections.require(node, query()).extFields().get("changed"));
        }
        return wanted;
    }

    void register() throws IOException, InterruptedException {
        List<Topic> rest = List.copyOf(topics.values());
        if (config.mode() == Mode.SPLIT) {
            while (rest.size() >= CHUNK_TOPICS) {
                report(rest.subList(0, CHUNK_TOPICS));
                version++;
                rest = rest.subList(CHUNK_TOPICS, rest.size());
            }
        }
        report(rest);
        version += config.mode() == Mode.SPLIT ? 1 : 0;
    }

    void disconnect(HostPort server) {
        connections.disconnect(server);
    }

    /** Unregisters and ends. */
    void stop() throws IOException, InterruptedException {
        for (HostPort server : servers.all()) {
            connections.require(server, replica.unregister());
        }
        awaitRemovalFromStock(); // otherwise the close queues a second removal there
        kill();
    }

    /** Ends without unregistering. raftns may still have the broker when this returns; stock does not. */
    void kill() throws IOException, InterruptedException {
        close();
        awaitRemovalFromStock();
    }

    void close() throws IOException, InterruptedException {
        listener.close();
        connections.close();
    }

    /** Stock removes brokers in the background and by address, so a late removal would hit the next process. */
    private void awaitRemovalFromStock() {
        try (Connections client = new Connections()) {
            for (HostPort stock : servers.stocks().values()) {
                Awaitility.await("the removal of " + replica + " from " + stock)
                        .pollInSameThread()
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(10))
                        .atMost(REMOVAL_TIMEOUT)
                        .until(() -> client.require(stock, query()).body().isEmpty());
            }
        }
    }

    private Ask query() {
        return replica.queryVersion(Table.of(version));
    }

    private void report(List<Topic> some) throws IOException, InterruptedException {
        Ask ask = replica.register(Table.of(version, some));
        if (config.release().is5()) {
            ask = ask.with("enableActingMaster", Boolean.toString(config.actingMaster()));
        }
        for (HostPort server : servers.all()) {
            connections.require(server, ask);
        }
    }
}
