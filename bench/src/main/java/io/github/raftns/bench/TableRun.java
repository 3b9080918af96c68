package io.github.raftns.bench;

import io.github.raftns.bench.report.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/**
 * A run of a benchmark whose result is one table.
 *
 * @param check whether a missed bound is a failure
 * @param settings what the figures depend on; the benchmark adds its own
 */
record TableRun(boolean quick, boolean check, Path root, SortedMap<String, String> settings) {

    /** @param arguments {@code quick} or {@code full}; {@code check} or {@code report}; root of the project; its commit */
    static TableRun begin(String[] arguments) throws IOException {
        return new TableRun(
                arguments[0].equals("quick"),
                arguments[1].equals("check"),
                Path.of(arguments[2]),
                Machine.describe(arguments[3]));
    }

    /**
     * Prints the table; that of a full run also goes into this section of {@code docs/performance.md}.
     *
     * @param missed bounds that do not hold, in words
     * @return the exit code
     */
    int report(String section, String head, List<String> rows, List<String> missed) {
        String text = head + "\n" + String.join("\n", rows) + "\n" + Report.missed(missed) + Report.settings(settings);
        System.out.println(text);
        if (!quick) {
            Report.writeInto(root.resolve("docs/performance.md"), section, text);
        }
        return exitCode(missed);
    }

    /** 1 when bounds were to be checked and some are missed. */
    int exitCode(List<String> missed) {
        return check && !missed.isEmpty() ? 1 : 0;
    }
}
