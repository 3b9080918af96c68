package io.github.raftns.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks how the runs with TLS and without a class archive share the rounds of a side. */
final class RestartsTest {
    private static List<Figures> round(double one, double all) {
        return List.of(Figures.NONE.with(Figure.ONE_ANSWERS, one).with(Figure.ALL_ANSWER, all));
    }

    @Test
    void theTimesWithTlsStandBesideThoseWithout() {
        assertThat(Restarts.withTls(round(1, 2), round(3, 4)).get(0).values())
                .isEqualTo(Map.of(
                        Figure.ONE_ANSWERS, Value.of(1),
                        Figure.ALL_ANSWER, Value.of(2),
                        Figure.ONE_ANSWERS_WITH_TLS, Value.of(3),
                        Figure.ALL_ANSWER_WITH_TLS, Value.of(4)));
    }

    @Test
    void theTimesWithoutAnArchiveStandBesideThoseWithOne() {
        assertThat(Restarts.withoutArchive(round(1, 2), round(3, 4)).get(0).values())
                .isEqualTo(Map.of(
                        Figure.ONE_ANSWERS, Value.of(1),
                        Figure.ALL_ANSWER, Value.of(2),
                        Figure.ONE_ANSWERS_WITHOUT_ARCHIVE, Value.of(3),
                        Figure.ALL_ANSWER_WITHOUT_ARCHIVE, Value.of(4)));
    }
}
