package io.github.raftns.e2e;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what a test measured: one line for each round, and at the end the median and maximum of each figure. Both are
 * printed and written to a file in {@code target/figures}. Owned by the test thread.
 */
public final class Figures {
    private static final Logger LOG = LoggerFactory.getLogger(Figures.class);

    private final Map<String, List<Double>> values = new LinkedHashMap<>();
    private final List<String> rounds = new ArrayList<>();
    private final Path file;

    /** @param name of the file, without its ending, in {@code figures} of the build directory */
    public Figures(String name) {
        this.file = TestJvm.buildDirectory().resolve("figures").resolve(name + ".md");
    }

    /** A time that was measured in this round. */
    public void time(String scenario, String what, Duration time) {
        value(scenario, what + ", s", time.toMillis() / 1_000.0);
    }

    public void count(String scenario, String what, long count) {
        value(scenario, what, (double) count);
    }

    public void value(String scenario, String what, double value) {
        values.computeIfAbsent(scenario + " | " + what, any -> new ArrayList<>())
                .add(value);
    }

    /** The end of a round, in words. */
    public void round(String scenario, int round, String said) {
        String line = "| " + scenario + " | " + round + " | " + said + " |";
        LOG.info("{}", line);
        rounds.add(line);
        write();
    }

    private void write() {
        List<String> lines = new ArrayList<>();
        lines.add("### Figures");
        lines.add("");
        lines.add("| scenario | figure | rounds | median | max |");
        lines.add("|---|---|---|---|---|");
        values.forEach((name, all) -> {
            List<Double> sorted = all.stream().sorted().toList();
            lines.add(String.format(
                    Locale.ROOT,
                    "| %s | %d | %s | %s |",
                    name,
                    sorted.size(),
                    shown(sorted.get(sorted.size() / 2)),
                    shown(sorted.get(sorted.size() - 1))));
        });
        lines.add("");
        lines.add("### Rounds");
        lines.add("");
        lines.add("| scenario | round | figures |");
        lines.add("|---|---|---|");
        lines.addAll(rounds);
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String shown(double value) {
        return value == Math.rint(value)
                ? String.format(Locale.ROOT, "%.0f", value)
                : String.format(Locale.ROOT, "%.2f", value);
    }
}
