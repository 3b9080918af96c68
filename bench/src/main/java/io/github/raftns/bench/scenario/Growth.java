package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.rpc.message.HeaderForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the same request costs a server that knows 1,000 topics, and one that knows 200,000.
 *
 * @param smallMicros of server CPU for each request, the median
 * @param largeMicros likewise
 */
public record Growth(String request, double smallMicros, double largeMicros) {

    /** The first two lines of a table of these. */
    public static final String HEAD =
            "| server CPU, µs/op | 1,000 topics in the table | 200,000 | ratio |\n|---|---|---|---|";

    private static final double RATIO_MAX = 1.2;
    private static final int BROKERS_PER_TOPIC = 4;
    private static final int CONNECTIONS = 16;
    private static final int MORE_BROKERS = 20;
    private static final int TOPICS_OF_EACH = (200_000 - BrokerFleet.TOPICS) / MORE_BROKERS;

    /** Of lookups and of unchanged registrations, at two equal servers that know no broker yet. */
    @SuppressWarnings("try") // the brokers need only be there
    public static List<Growth> measure(Server small, Server large, Pace pace) throws InterruptedException {
        List<BrokerTable> few = BrokerFleet.sharingTopics(0, BROKERS_PER_TOPIC);
        Stream<BrokerTable> more = IntStream.range(0, MORE_BROKERS)
                .mapToObj(i -> BrokerTable.of(few.size() + i, "more-" + i, TOPICS_OF_EACH));
        List<BrokerTable> many = Stream.concat(few.stream(), more).toList();
        List<Scenario> requests = List.of(
                Scenarios.lookup(HeaderForm.JSON, BROKERS_PER_TOPIC, CONNECTIONS, Scenarios.PIPELINED),
                Scenarios.repeats(BrokerFleet.TOPICS, few.get(0)));

        try (LiveBrokers atSmall = LiveBrokers.register(small, few);
                LiveBrokers atLarge = LiveBrokers.register(large, many)) {
            List<Growth> found = new ArrayList<>();
            for (Scenario request : requests) {
                InTurn both = InTurn.measure(request, small, large, pace);
                found.add(new Growth(request.name(), cpu(both.first()), cpu(both.second())));
            }
            return found;
        }
    }

    private static double cpu(List<Figures> repetitions) {
        return Figures.median(repetitions).of(Figure.CPU).orElseThrow();
    }

    /** In words, when the large table costs over a fifth more. */
    public Optional<String> missed() {
        return ratio() <= RATIO_MAX
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "%s: costs %.2f times as much in the large table, must be at most %.2f",
                        request,
                        ratio(),
                        RATIO_MAX));
    }

    /** Its row under {@link #HEAD}. */
    public String row() {
        return String.format(
                Locale.ROOT, "| %s | %.2f | %.2f | **%.2f** |", request, smallMicros, largeMicros, ratio());
    }

    private double ratio() {
        return largeMicros / smallMicros;
    }
}
