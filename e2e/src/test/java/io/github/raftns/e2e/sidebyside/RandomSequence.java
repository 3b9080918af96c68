package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.testkit.RawRegistration.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates requests from a seed over 3 clusters, 6 broker names with ids 0 to 2, and 12 topics. Sequences of one seed
 * differ only in the prefix of their names, which has a fixed length.
 *
 * <p>Odd seeds use only what a 4.9 server understands, so both releases are compared to the end. Even seeds add acting
 * masters, zones, static mappings, ids claimed from two addresses, {@code REGISTER_TOPIC_IN_NAMESRV},
 * {@code UPDATE_NAMESRV_CONFIG} and {@code BROKER_HEARTBEAT}. From the first of these on, reads are compared with 5.5.0
 * alone.
 */
final class RandomSequence {
    private static final int CLUSTERS = 3;
    private static final int NAMES = 6;
    private static final int IDS = 3;
    private static final int TOPICS = 12;
    private static final List<ClientVersion> VERSIONS = List.of(ClientVersion.values());
    private static final List<HeaderForm> FORMS = List.of(HeaderForm.values());

    /** Replicated switches that 5.5.0 has too, as a sequence begins and ends. */
    private static final List<String> SWITCHES = List.of("orderMessageEnable", "supportActingMaster");

    private final Random random;
    private final String prefix;
    private final boolean wide;
    private final Map<Replica, Table> reported = new LinkedHashMap<>();
    private final Map<String, List<String>> holders = new LinkedHashMap<>();
    private long version = 1_000;

    private RandomSequence(long seed, String prefix) {
        this.random = new Random(seed);
        this.prefix = prefix;
        this.wide = seed % 2 == 0;
    }

    static List<Ask> of(long seed, int length, String prefix) {
        RandomSequence sequence = new RandomSequence(seed, prefix);
        List<Ask> asks = new ArrayList<>();
        for (int step = 0; step < length; step++) {
            Ask next = sequence.next();
            if (!sequence.takesItsIdBack(next)) {
                asks.add(next);
            }
        }
        return asks;
    }

    /** Whether a broker gets its id back from another address depends on the time, which ChangeOfMasterTest covers. */
    private boolean takesItsIdBack(Ask ask) {
        if (ask.code() != Codes.REGISTER_BROKER) {
            return false;
        }
        String id = ask.field("brokerName") + "/" + ask.field("brokerId");
        List<String> addresses = holders.computeIfAbsent(id, first -> new ArrayList<>());
        if (!addresses.contains(ask.field("brokerAddr"))) {
            addresses.add(ask.field("brokerAddr"));
        }
        return addresses.indexOf(ask.field("brokerAddr")) < addresses.size() - 1;
    }

    /** Every listing, read by one client of each dialect. */
    static List<Ask> reads(String prefix) {
        List<Ask> asks = new ArrayList<>();
        for (ClientVersion version : List.of(ClientVersion.V4_5_0, ClientVersion.V5_5_0)) {
            for (int topic = 0; topic < TOPICS; topic++) {
                asks.add(Ask.of(Codes.ROUTE).as(version, HeaderForm.JSON).with("topic", prefix + "T" + topic));
            }
        }
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            asks.add(Ask.of(Codes.CLUSTER_TOPICS).with("cluster", prefix + "C" + cluster));
        }
        for (int code : List.of(
                Codes.CLUSTER_INFO,
                Codes.ALL_TOPICS,
                Codes.SYSTEM_TOPICS,
                Codes.UNIT_TOPICS,
                Codes.UNIT_SUBSCRIBED,
                Codes.UNIT_SUBSCRIBED_NOT_UNIT)) {
            asks.add(Ask.of(code));
        }
        asks.add(Ask.of(Codes.LIST_KV).with("namespace", prefix + "ns"));
        return asks;
    }

    /** Takes away whatever a sequence may have left. */
    static List<Ask> clear(List<Ask> sequence) {
        List<Ask> asks = new ArrayList<>();
        sequence.stream()
                .filter(ask -> ask.code() == Codes.REGISTER_BROKER)
                .map(ask -> ask.to(Codes.UNREGISTER_BROKER))
                .map(Clearing::new)
                .distinct()
                .forEach(one -> asks.add(one.ask()));
        sequence.stream()
                .filter(ask -> ask.code() == Codes.PUT_KV)
                .map(ask -> ask.without("value").to(Codes.DELETE_KV))
                .map(Clearing::new)
                .distinct()
                .forEach(one -> asks.add(one.ask()));
        if (sequence.stream().anyMatch(ask -> ask.code() == Codes.UPDATE_CONFIG)) {
            SWITCHES.forEach(key -> asks.add(Ask.of(Codes.UPDATE_CONFIG).body(key + "=false\n")));
        }
        return asks;
    }

    /** One request to clear with for all that differ in what does not matter for it. */
    private record Clearing(String speaker, int code, Map<String, String> names) {
        private Clearing(Ask ask) {
            this(ask.speaker(), ask.code(), named(ask));
        }

        private static Map<String, String> named(Ask ask) {
            Map<String, String> names = new LinkedHashMap<>();
            for (String field : List.of("clusterName", "brokerName", "brokerAddr", "brokerId", "namespace", "key")) {
                if (ask.field(field) != null) {
                    names.put(field, ask.field(field));
                }
            }
            return names;
        }

        private Ask ask() {
            Ask ask = Ask.of(code).by(speaker);
            for (Map.Entry<String, String> name : names.entrySet()) {
                ask = ask.with(name.getKey(), name.getValue());
            }
            return ask;
        }
    }

    private Ask next() {
        if (wide && random.nextInt(8) == 0) {
            return saidSince5();
        }
        int draw = random.nextInt(100);
        if (draw < 30) {
            return register();
        }
        if (draw < 37) {
            Replica replica = replica();
            reported.remove(replica);
            return replica.unregister();
        }
        if (draw < 60) {
            Ask route = plain(Codes.ROUTE).with("topic", topic());
            return wide && random.nextInt(3) == 0
                    ? route.with("__ZONE_MODE", "true").with("__ZONE_NAME", "z" + random.nextInt(3))
                    : route;
        }
        if (draw < 64) {
            return plain(Codes.CLUSTER_INFO);
        }
        if (draw < 68) {
            return plain(Codes.ALL_TOPICS);
        }
        if (draw < 72) {
            return plain(random.nextBoolean() ? Codes.WIPE : Codes.ADD_WRITE)
                    .with("brokerName", writable().name());
        }
        if (draw < 75) {
            String topic = topic();
            // Whether a repeated table brings the topic back depends on the time, which is left to BrokerScenario.
            reported.values()
                    .removeIf(table -> table.topics().stream().map(Topic::name).anyMatch(topic::equals));
            return plain(Codes.DELETE_TOPIC).with("topic", topic);
        }
        if (draw < 87) {
            return keyValue();
        }
        if (draw < 90) {
            return plain(Codes.CLUSTER_TOPICS).with("cluster", prefix + "C" + random.nextInt(CLUSTERS));
        }
        if (draw < 93) {
            return plain(random.nextInt(2) + Codes.UNIT_TOPICS);
        }
        if (draw < 94) {
            return plain(Codes.SYSTEM_TOPICS);
        }
        if (draw < 98) {
            Replica replica = replica();
            return replica.queryVersion(reported.getOrDefault(replica, Table.of(random.nextInt(3))));
        }
        return replica().group();
    }

    private Ask saidSince5() {
        return switch (random.nextInt(4)) {
            case 0 -> {
                int topic = random.nextInt(TOPICS);
                String name = writable().name();
                reported.keySet()
                        .removeIf(replica -> replica.name().equals(name)); // the broker's next report is a new one
                yield plain(Codes.REGISTER_TOPIC)
                        .with("topic", prefix + "T" + topic)
                        .body(Corpus.queues(name, 1 + random.nextInt(8), topic % 4));
            }
            case 1 ->
                plain(Codes.UPDATE_CONFIG)
                        .body(SWITCHES.get(random.nextInt(SWITCHES.size())) + "=" + random.nextBoolean() + "\n");
            case 2 -> replica().heartbeat();
            default -> claim();
        };
    }

    /** The id of another broker, from an address of its own; what that one reports next is new in any case. */
    private Ask claim() {
        Replica replica = replica();
        Replica claimant = replica.at(replica.address().replace("127.9.1.", "127.9.2."));
        reported.remove(replica);
        return grouped(claimant.register(table(replica)));
    }

    /** With what a group has in common, which depends on its name alone. */
    private Ask grouped(Ask registration) {
        if (!wide) {
            return registration;
        }
        int group = group(registration.field("brokerName"));
        Ask acting = registration.with("enableActingMaster", Boolean.toString(acts(group)));
        return group % 3 == 0 ? acting : acting.with("__ZONE_NAME", "z" + group % 3);
    }

    private int group(String brokerName) {
        return brokerName.charAt(prefix.length() + 1) - '0';
    }

    private static boolean acts(int group) {
        return group % 2 == 0;
    }

    /**
     * A broker whose write permission no acting master takes away: what 205, 217 and 327 do to a group while its master
     * is away, and what follows for its ids and zones, is left to the corpus.
     */
    private Replica writable() {
        Replica replica = replica();
        while (wide && acts(group(replica.name()))) {
            replica = replica();
        }
        return replica;
    }

    /**
     * A new table, or the former one again. Slaves do not repeat theirs where one may stand in for its master: whether
     * the repeat then counts depends on the version that stock last saw.
     */
    private Ask register() {
        Replica replica = replica();
        Table former = reported.get(replica);
        boolean mayRepeat = former != null && (!wide || replica.id() == 0);
        Table table = mayRepeat && random.nextInt(3) == 0 ? former : table(replica);
        reported.put(replica, table);
        return grouped(replica.register(table));
    }

    /**
     * Of a version that was never there. Not of one topic: stock treats a first registration of one in a way of its
     * own. With mappings of masters alone.
     */
    private Table table(Replica replica) {
        List<Topic> topics = new ArrayList<>();
        for (int topic = 0; topic < TOPICS; topic++) {
            if (random.nextInt(3) == 0) {
                topics.add(Topic.of(prefix + "T" + topic)
                        .queues(1 + random.nextInt(8))
                        .permission(List.of(2, 4, 6, 7).get(random.nextInt(4)))
                        .flags(topic % 4)); // the same at every broker: stock looks at any one of them
            }
        }
        if (topics.size() == 1) {
            topics.clear();
        }
        version++;
        Table table = Table.of(version, topics);
        return wide && replica.id() == 0 && !topics.isEmpty() && random.nextInt(4) == 0
                ? table.mapping(List.of(topics.get(0).name()))
                : table;
    }

    private Ask keyValue() {
        Ask ask = Ask.of(Codes.GET_KV).as(version(), form()).with("namespace", prefix + "ns");
        Ask item = ask.with("key", "k" + random.nextInt(4));
        return switch (random.nextInt(4)) {
            case 0 -> item.to(Codes.PUT_KV).with("value", "v" + random.nextInt(100));
            case 1 -> item.to(Codes.DELETE_KV);
            case 2 -> item;
            default -> ask.to(Codes.LIST_KV);
        };
    }

    /** Always of one release, so that its data versions have one form. */
    private Replica replica() {
        int name = random.nextInt(NAMES);
        int id = random.nextInt(IDS);
        return new Replica(
                prefix + "C" + name % CLUSTERS,
                prefix + "b" + name,
                id,
                "127.9.1." + (1 + name) + ":" + (10_000 + id),
                VERSIONS.get((name * IDS + id) % VERSIONS.size()),
                FORMS.get(id % 2));
    }

    private String topic() {
        return prefix + "T" + random.nextInt(TOPICS);
    }

    private Ask plain(int code) {
        return Ask.of(code).as(version(), form());
    }

    private ClientVersion version() {
        return VERSIONS.get(random.nextInt(VERSIONS.size()));
    }

    private HeaderForm form() {
        return FORMS.get(random.nextInt(2));
    }
}
