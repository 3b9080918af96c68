package io.github.raftns.bench.scenario;

import static io.github.raftns.bench.load.BrokerTable.LONG_LEASE;
import static io.github.raftns.bench.load.BrokerTable.STOCK_LEASE;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.ChangingBroker;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The rows of the comparison with the stock NameServer, in the order of its table. */
public final class Scenarios {
    static final int PIPELINED = 32;
    private static final double LOOKUPS_PER_SECOND = 10_000;
    private static final int TOPICS = 10_000;
    /** Topics in each part of a split registration, as stock brokers are set. */
    private static final int PART = 800;
    /** Numbers that no broker of the fleet has. */
    private static final int UNCHANGED_BROKER = 100;

    private static final int CHANGING_BROKER = 101;
    private static final int BROKER_OF_EVERY_NODE = 102;
    /** The first of as many as are registered at once. */
    private static final int SMALL_BROKER = 103;

    private static final int SMALL_BROKERS = 16;
    /** Large enough to be read as large ones are. */
    private static final int SMALL_TABLE = 200;
    /** Less than a byte for each topic of a table, and for each hundred of its bytes. */
    private static final int FIXED_SIZE = 10_000;

    private static final Bound NO_REMOVALS = Bound.absolute(Figure.REMOVALS, 0);

    private Scenarios() {}

    public static List<Scenario> all() {
        return List.of(
                lookup(
                        HeaderForm.JSON,
                        4,
                        16,
                        PIPELINED,
                        Bound.share(Figure.CPU, 1 / 5.0),
                        Bound.share(Figure.P99, 1 / 3.0),
                        Bound.absolute(Figure.ALLOCATED, 1_024)),
                lookup(HeaderForm.BINARY, 4, 16, PIPELINED),
                lookup(HeaderForm.JSON, 1, 16, PIPELINED),
                lookup(HeaderForm.JSON, 16, 16, PIPELINED, Bound.absolute(Figure.ALLOCATED, 1_024)),
                lookup(HeaderForm.JSON, 4, 1, PIPELINED),
                lookup(HeaderForm.JSON, 4, 1_000, 1),
                unchangedRegistration(),
                changedRegistration(),
                new ChangeAtEveryNode(BROKER_OF_EVERY_NODE, TOPICS),
                dataVersion(),
                new AmongManyBrokers(listing("cluster info (106)", RequestCode.CLUSTER_INFO, 500)),
                listing("all topics (206)", RequestCode.ALL_TOPICS, 100),
                new Memory(),
                new Steady(
                        1_000, List.of(Bound.absolute(Figure.CORE_SHARE, 10), Bound.absolute(Figure.LOG_ENTRIES, 0))),
                new Restart());
    }

    /** Many brokers at once. They stay, so each server is measured once. */
    public static List<Scenario> flood() {
        return List.of(new Flood(
                100,
                3_000,
                STOCK_LEASE,
                List.of(
                        Bound.absolute(Figure.UNTIL_REGISTERED, 30),
                        Bound.absolute(Figure.LOOKUP_P99, 20),
                        NO_REMOVALS)));
    }

    /** As many as anybody has, in a heap of no more than 4 GB. */
    public static List<Scenario> greatFlood() {
        return List.of(new Flood(300, 10_000, STOCK_LEASE, List.of(NO_REMOVALS)));
    }

    /** Tables whose {@link Upkeep} is of interest. */
    public static List<Flood> tables() {
        return List.of(
                new Flood(50, 2_000, LONG_LEASE, List.of(NO_REMOVALS, Bound.absolute(Figure.FIRST_ANSWER, 5))),
                new Flood(1, 250_000, PART, LONG_LEASE, List.of(NO_REMOVALS)),
                new Flood(300, 10_000, LONG_LEASE, List.of(NO_REMOVALS)));
    }

    /** Likewise, for a quick run. */
    public static List<Flood> smallTables() {
        return List.of(new Flood(1, 2_000, PART, LONG_LEASE, List.of(NO_REMOVALS)));
    }

    /** A flood small enough for a quick run. */
    public static List<Scenario> smallFlood() {
        return List.of(new Flood(20, 1_000, STOCK_LEASE, List.of(NO_REMOVALS)));
    }

    static LoadScenario lookup(HeaderForm form, int brokers, int connections, int pipelined, Bound... bounds) {
        Frames frames = Frames.of(form, BrokerFleet.lookups(brokers));
        return new LoadScenario(
                "lookup, %s, %d broker%s a topic, %d x %d"
                        .formatted(
                                form == HeaderForm.JSON ? "JSON" : "binary",
                                brokers,
                                brokers == 1 ? "" : "s",
                                connections,
                                pipelined),
                connections,
                pipelined,
                LOOKUPS_PER_SECOND,
                () -> frames.sources(connections),
                List.of(bounds));
    }

    private static Scenario unchangedRegistration() {
        return repeats(
                TOPICS,
                BrokerTable.of(UNCHANGED_BROKER, "unchanged", TOPICS),
                Bound.share(Figure.CPU, 1 / 25.0),
                Bound.absolute(Figure.LOG_ENTRIES, 0),
                Bound.absolute(Figure.ALLOCATED, FIXED_SIZE));
    }

    static Scenario repeats(int topics, BrokerTable broker, Bound... bounds) {
        Frames frames = frames(broker.registration());
        return new LoadScenario(
                "unchanged registration, %,d topics".formatted(topics),
                1,
                1,
                50,
                () -> frames.sources(1),
                List.of(bounds));
    }

    private static Scenario changedRegistration() {
        List<BrokerTable> small = IntStream.range(0, SMALL_BROKERS)
                .mapToObj(i -> BrokerTable.of(SMALL_BROKER + i, "small", SMALL_TABLE))
                .toList();
        return new WarmedBy(
                changes(SMALL_TABLE, small),
                changes(
                        TOPICS,
                        List.of(BrokerTable.of(CHANGING_BROKER, "changing", TOPICS)),
                        Bound.share(Figure.RATE, 1),
                        Bound.absolute(Figure.P99, 50_000),
                        Bound.atLeast(Figure.LOG_ENTRIES, 1),
                        Bound.absolute(Figure.LOG_BYTES, 1_024)));
    }

    private static Scenario changes(int topics, List<BrokerTable> brokers, Bound... bounds) {
        return new LoadScenario(
                "registration, one topic of %,d changed".formatted(topics),
                brokers.size(),
                1,
                50,
                () -> brokers.stream().<RequestSource>map(ChangingBroker::new).toList(),
                List.of(bounds));
    }

    private static Scenario dataVersion() {
        Frames frames = frames(BrokerTable.of(0, "topic-on-1", 1).versionQuery());
        return new LoadScenario(
                "data version (322)", 16, PIPELINED, LOOKUPS_PER_SECOND, () -> frames.sources(16), List.of());
    }

    private static Scenario listing(String name, int code, double perSecond) {
        Frames frames = frames(OutgoingRequest.of(code, new TreeMap<>()));
        return new LoadScenario(name, 4, 4, perSecond, () -> frames.sources(4), List.of());
    }

    private static Frames frames(OutgoingRequest request) {
        return Frames.of(HeaderForm.JSON, List.of(request));
    }
}
