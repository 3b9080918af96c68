package io.github.raftns.bench;

import io.github.raftns.bench.lab.rocketmq.RocketmqVersion;
import io.github.raftns.bench.report.Comparison;
import io.github.raftns.bench.report.Report;
import java.io.IOException;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The comparison with the stock NameServer; {@code bin/bench versus} checks the arguments and runs it. */
public final class VersusMain {
    /** Of which the documents speak. */
    private static final int USUAL_NODES = 3;

    private static final String USUAL_STOCK = "5.5.0";

    private VersusMain() {}

    /**
     * Exit code 1 when bounds were to be checked and one does not hold.
     *
     * @param arguments those of {@link TableRun#begin}; name of the plan; release of the stock server; how many nodes of ours; a
     *     pattern when only rows that match it are wanted, which are printed and written nowhere
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        TableRun run = TableRun.begin(arguments);
        String name = arguments[4];
        RocketmqVersion version = Arrays.stream(RocketmqVersion.values())
                .filter(release -> release.number().equals(arguments[5]))
                .findFirst()
                .orElseThrow();
        boolean quick = run.quick();
        SortedMap<String, String> settings = run.settings();
        settings.put("stock NameServer", version.number());
        settings.put("pace", quick ? "quick" : "full");

        boolean whole = arguments.length == 7;
        Plan plan = whole ? Plan.of(name, quick) : part(Plan.of(name, quick), arguments[7]);
        int nodes = Integer.parseInt(arguments[6]);
        Comparison found = new Versus(plan, System.err).run(version, nodes, settings);
        System.out.println(Report.text(found));
        String file = name + "-" + version.number() + (nodes == USUAL_NODES ? "" : "-nodes-" + nodes)
                + (quick ? "-quick" : "");
        if (whole) {
            Report.writeResults(found, run.root().resolve("bench/results"), file);
        }
        if (whole && !quick && nodes == USUAL_NODES && version.number().equals(USUAL_STOCK)) {
            Report.writeInto(
                    run.root().resolve("docs/performance.md"), name, found, "../bench/results/" + file + ".svg");
        }
        System.exit(run.exitCode(found.missed()));
    }

    /** Ends the process when there is none. */
    private static Plan part(Plan plan, String pattern) {
        try {
            Plan part = plan.only(Pattern.compile(pattern));
            if (!part.scenarios().isEmpty()) {
                return part;
            }
            System.err.println("bench: no row matches '" + pattern + "'; there are");
            plan.scenarios().forEach(row -> System.err.println("  " + row.name()));
        } catch (PatternSyntaxException wrong) {
            System.err.println("bench: " + wrong.getMessage());
        }
        System.exit(2);
        throw new IllegalStateException("the process has ended");
    }
}
