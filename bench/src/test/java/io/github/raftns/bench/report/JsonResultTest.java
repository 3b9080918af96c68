package io.github.raftns.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks how a later run of some benchmarks changes the saved results. */
final class JsonResultTest {
    private static final JsonResult SAVED =
            run("first", Map.of("flood", rounds(1), "idle", rounds(2)), "restart: no leader");

    private static Rounds rounds(double cpu) {
        return new Rounds(List.of(), List.of(Figures.NONE.with(Figure.CPU, cpu)));
    }

    private static JsonResult run(String commit, Map<String, Rounds> benchmarks, String... failures) {
        return new JsonResult(
                new TreeMap<>(Map.of("commit", commit, "begun", "at " + commit, "cores", "2")),
                benchmarks,
                List.of(failures));
    }

    private static Map<String, String> published(JsonResult result) {
        return new Report(List.of(), List.of(), List.of(), List.of(), result.settings())
                .withoutBounds()
                .settings();
    }

    @Test
    void onlyTheRepeatedBenchmarkChangesAndKeepsItsOwnCommit() {
        JsonResult updated = SAVED.updatedBy(run("second", Map.of("idle", rounds(3))));

        assertThat(updated.benchmarks()).isEqualTo(Map.of("flood", rounds(1), "idle", rounds(3)));
        assertThat(updated.failures()).isEqualTo(SAVED.failures());
        assertThat(updated.settings()).containsEntry("commit", "first").containsEntry("commit of idle", "second");
    }

    @Test
    void thePageNamesEachMachineButNoCommit() {
        JsonResult later = run("second", Map.of("idle", rounds(3)));
        TreeMap<String, String> elsewhere = new TreeMap<>(later.settings());
        elsewhere.put("cores", "4");

        JsonResult updated = SAVED.updatedBy(new JsonResult(elsewhere, later.benchmarks(), List.of()));

        assertThat(published(updated)).isEqualTo(Map.of("cores", "2", "cores of idle", "4"));
    }

    @Test
    void aFurtherRunRemovesTheFormerCommit() {
        JsonResult updated = SAVED.updatedBy(run("second", Map.of("idle", rounds(3))))
                .updatedBy(run("first", Map.of("idle", rounds(4))));

        assertThat(updated.settings()).isEqualTo(SAVED.settings());
    }

    @Test
    void aBenchmarkThatFailsKeepsItsSavedResult() {
        assertThat(SAVED.updatedBy(run("second", Map.of(), "idle: no leader"))).isEqualTo(SAVED);
    }

    @Test
    void aBenchmarkThatIsCompletedIsNoLongerAFailure() {
        assertThat(SAVED.updatedBy(run("second", Map.of("restart", rounds(3)))).failures())
                .isEmpty();
    }
}
