package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.outage.ProxyEvent;
import io.github.raftns.bench.outage.ProxyOutage;
import io.github.raftns.bench.report.OutageRow;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ProxyOutageRowsTest {
    private static final Figures UNAFFECTED = Figures.NONE
            .with(Figure.SLOWEST_RECOVERY, 0)
            .with(Figure.FAILED_SENDS, 0)
            .with(Figure.SLOW_SENDS, 0)
            .with(Figure.UNCONSUMED, 0)
            .with(Figure.CONSUMER_DELAY, 0)
            .with(Figure.FAILED_ACKNOWLEDGEMENTS, 0);
    private static final Figures STOCK = recoveredAfter(10).with(Figure.FAILED_SENDS, 60);

    @ParameterizedTest
    @CsvSource({"ONLY_BROKER_PAUSES, 13, 13", "MASTER_KILLED, 11, 2", "DRAIN, 11, 1", "NEW_TOPIC, 11, 2"})
    void eachEventBoundsTheRecoveryWithAndWithoutTheAgent(ProxyEvent event, double without, double with) {
        assertThat(misses(event, recoveredAfter(without), recoveredAfter(with))).isFalse();
        assertThat(misses(event, recoveredAfter(without + 0.1), UNAFFECTED)).isTrue();
        assertThat(misses(event, UNAFFECTED, recoveredAfter(with + 0.1))).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"BROKER_HANGS", "HOST_HANGS"})
    void aHangBoundsTheFailedSendsWithoutTheAgentAndTheRecoveryWithIt(ProxyEvent event) {
        Figures endless = UNAFFECTED.with(Figure.SLOWEST_RECOVERY, new Value(45, true));

        assertThat(misses(event, endless.with(Figure.FAILED_SENDS, 90), recoveredAfter(1)))
                .isFalse();
        assertThat(misses(event, endless.with(Figure.FAILED_SENDS, 91), UNAFFECTED))
                .isTrue();
        assertThat(misses(event, UNAFFECTED, recoveredAfter(1.1))).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"UNCONSUMED", "FAILED_ACKNOWLEDGEMENTS"})
    void oneUnconsumedMessageOrFailedAcknowledgementMissesABound(Figure figure) {
        Figures one = UNAFFECTED.with(figure, 1);

        assertThat(misses(ProxyEvent.DRAIN, one, UNAFFECTED)).isTrue();
        assertThat(misses(ProxyEvent.DRAIN, UNAFFECTED, one)).isTrue();
    }

    @Test
    void aRecoveryThatWasNotSeenMissesItsBound() {
        Figures cutShort = UNAFFECTED.with(Figure.SLOWEST_RECOVERY, new Value(1, true));

        assertThat(misses(ProxyEvent.DRAIN, cutShort, UNAFFECTED)).isTrue();
    }

    private static Figures recoveredAfter(double seconds) {
        return UNAFFECTED.with(Figure.SLOWEST_RECOVERY, seconds);
    }

    private static boolean misses(ProxyEvent event, Figures withoutAgent, Figures withAgent) {
        Map<ApplicationKind, Figures> sides = Map.of(
                new ApplicationKind(Side.STOCK, "grpc"), STOCK,
                new ApplicationKind(Side.RAFTNS, "grpc"), withoutAgent,
                new ApplicationKind(Side.RAFTNS_AND_AGENT, "grpc"), withAgent);
        List<OutageRow> rows = ProxyOutageRows.of(new ProxyOutage(event), Rounds.ofOutage(List.of(sides)));
        return new Report(List.of(), rows, List.of(), List.of(), new TreeMap<>()).missesAMust();
    }
}
