package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.simulation.lifecycle.LifecycleSeeds;
import io.github.raftns.namesrv.simulation.pairs.PairRunner;
import java.util.List;
import java.util.OptionalInt;

/** Implements the command line of {@code tools/sim}. */
final class SimulationMain {
    private static final String USAGE =
            "Usage: sim --seed N | --seeds A..B [--nodes 1|3|5] [--native | --groups] [--lifecycle] [--trace]\n"
                    + "       sim --pair CASE";

    private SimulationMain() {}

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments)));
    }

    private static int replayPair(String text) {
        try {
            System.out.println(PairRunner.replay(text));
            return 0;
        } catch (IllegalArgumentException wrong) {
            System.err.println("sim: " + wrong.getMessage() + "\n" + USAGE);
            return 2;
        } catch (AssertionError broken) {
            System.out.println(broken.getMessage());
            return 1;
        }
    }

    private static int run(List<String> arguments) {
        if (arguments.size() == 2 && arguments.get(0).equals("--pair")) {
            return replayPair(arguments.get(1));
        }
        long from = -1;
        long to = -1;
        OptionalInt nodes = OptionalInt.empty();
        NodeOverrides overrides = NodeOverrides.NONE;
        boolean lifecycle = false;
        boolean trace = false;
        try {
            for (int i = 0; i < arguments.size(); i++) {
                String argument = arguments.get(i);
                switch (argument) {
                    case "--seed" -> {
                        i++;
                        from = Long.parseLong(arguments.get(i));
                        to = from;
                    }
                    case "--seeds" -> {
                        i++;
                        String[] ends = arguments.get(i).split("\\.\\.", 2);
                        from = Long.parseLong(ends[0]);
                        to = Long.parseLong(ends[1]);
                    }
                    case "--nodes" -> {
                        i++;
                        nodes = OptionalInt.of(Integer.parseInt(arguments.get(i)));
                    }
                    case "--native" -> overrides = SeedRunner.NATIVE_BROKERS;
                    case "--groups" -> overrides = SeedRunner.BROKER_GROUPS;
                    case "--lifecycle" -> lifecycle = true;
                    case "--trace" -> trace = true;
                    default -> throw new IllegalArgumentException(argument);
                }
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException wrong) {
            System.err.println("sim: cannot use " + String.join(" ", arguments) + "\n" + USAGE);
            return 2;
        }
        boolean possible = nodes.isEmpty() || List.of(1, 3, 5).contains(nodes.getAsInt());
        if (from < 0 || to < from || !possible) {
            System.err.println(
                    "sim: give a seed or an ascending range of seeds from 0 on, and 1, 3 or 5 nodes\n" + USAGE);
            return 2;
        }
        if (lifecycle && (nodes.isPresent() || overrides.nativeBrokers() || overrides.brokerGroups())) {
            System.err.println("sim: --lifecycle takes none of --nodes, --native and --groups\n" + USAGE);
            return 2;
        }
        try {
            System.out.println(
                    lifecycle
                            ? LifecycleSeeds.report(from, to, trace)
                            : SeedRunner.range(from, to, nodes, overrides, trace)
                                    .report());
            return 0;
        } catch (AssertionError broken) {
            System.out.println(broken.getMessage());
            return 1;
        }
    }
}
