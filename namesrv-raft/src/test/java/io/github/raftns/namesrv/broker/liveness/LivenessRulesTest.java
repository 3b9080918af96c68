package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the diagram and the table of docs/design/liveness.md with what the rules decide for random facts. */
class LivenessRulesTest {
    private static final Pattern EDGE = Pattern.compile("(\\w+) --> (\\w+): ([A-Z_, ]+)\n");
    private static final long NOW = Duration.ofSeconds(100).toNanos();

    private record Edge(LivenessState from, LivenessState to, String rule) {}

    private final Random random = new Random(1);

    @Test
    void theDiagramHasExactlyTheTransitionsOfTheRules() throws IOException {
        Stream<Edge> drawn = EDGE.matcher(String.join("\n", page().lines()))
                .results()
                .flatMap(edge -> Stream.of(edge.group(3).split(", "))
                        .map(rule -> new Edge(
                                LivenessState.valueOf(edge.group(1)), LivenessState.valueOf(edge.group(2)), rule)));

        assertThat(drawn).containsExactlyInAnyOrderElementsOf(decided());
    }

    @Test
    void theTableHasEachCauseWithItsResultsAndItsReason() throws IOException {
        Set<Edge> decided = decided();
        List<List<String>> expected = Stream.of(EvictionCause.values())
                .map(cause -> List.of(
                        "`" + cause + "`",
                        decided.stream()
                                .filter(edge -> edge.rule().equals(cause.name()))
                                .map(Edge::to)
                                .distinct()
                                .sorted()
                                .map(state -> "`" + state + "`")
                                .collect(Collectors.joining(" or ")),
                        cause.reason()))
                .toList();

        assertThat(page().section("## The rule").rows().stream()
                        .map(row -> List.of(row.get(0), row.get(2), row.get(3))))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private static ReferencePage page() throws IOException {
        return ReferencePage.read("../design/liveness.md");
    }

    private Set<Edge> decided() {
        LivenessRules rules = new LivenessRules(LivenessLimits.DEFAULT);
        Set<Edge> edges = new HashSet<>();
        for (int i = 0; i < 50_000; i++) {
            BrokerFacts facts = anyFacts();
            Due due = rules.due(facts);
            if (due instanceof Due.Eviction eviction) {
                edges.add(new Edge(
                        facts.state(), eviction.next(), eviction.cause().name()));
            } else if (due instanceof Due.Unfence) {
                edges.add(new Edge(facts.state(), LivenessState.LIVE, "UNFENCE"));
            }
        }
        return edges;
    }

    private BrokerFacts anyFacts() {
        BrokerFacts.Replies replies =
                new BrokerFacts.Replies(anyOf(EvictionCause.values()), flag(), flag(), flag(), flag(), flag(), flag());
        return new BrokerFacts(
                flag() ? Optional.empty() : Optional.of(anyOf(FenceCause.values())),
                new Lease(time(), time(), flag()),
                new Silence(time(), time(), flag() ? time() : TrackedBrokers.NEVER, flag()),
                new FailedProbes(random.nextInt(3), time(), flag(), time(), anyOf(FailedProbes.Listener.values())),
                new Close(time(), time(), time(), flag(), flag(), Duration.ZERO),
                anyOf(BrokerFacts.Connection.values()),
                flag() ? OptionalLong.empty() : OptionalLong.of(time()),
                flag() ? OptionalLong.empty() : OptionalLong.of(time()),
                new AddressUse(flag(), new Epoch(1), time(), flag(), time()),
                anyOf(ProbePath.values()),
                flag(),
                flag(),
                new BrokerFacts.Leader(NOW, NOW, flag(), time(), flag()),
                flag() ? Optional.empty() : Optional.of(replies));
    }

    private boolean flag() {
        return random.nextBoolean();
    }

    private long time() {
        return random.nextLong(NOW);
    }

    private <T> T anyOf(T[] values) {
        return values[random.nextInt(values.length)];
    }
}
