package io.github.raftns.bench.report;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Value;
import java.util.List;
import java.util.Optional;

/** Holds one line of the table that shows which threads used the CPU time of a benchmark. */
public record CpuShareRow(String title, Rounds rounds) {
    static final List<String> COLUMNS = List.of(
            "share of the CPU time, %",
            "stock: JIT", "raftns: JIT", "event loops", "workers", "apply threads", "others");

    /** Returns whether the benchmark has measured any share. */
    public boolean isMeasured() {
        return rounds.ours(Figure.COMPILER_SHARE).isPresent();
    }

    List<String> cells() {
        return List.of(
                title,
                text(rounds.stock(Figure.COMPILER_SHARE)),
                text(rounds.ours(Figure.COMPILER_SHARE)),
                text(rounds.ours(Figure.EVENT_LOOP_SHARE)),
                text(rounds.ours(Figure.WORKER_SHARE)),
                text(rounds.ours(Figure.APPLY_SHARE)),
                text(rounds.ours(Figure.OTHER_SHARE)));
    }

    private static String text(Optional<Value> share) {
        return share.map(percent -> Long.toString(Math.round(percent.amount()))).orElse("");
    }
}
