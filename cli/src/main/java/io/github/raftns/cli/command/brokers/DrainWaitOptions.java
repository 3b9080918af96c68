package io.github.raftns.cli.command.brokers;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.ListConverter;
import io.github.raftns.cli.topics.DrainWait;
import io.github.raftns.cli.topics.Remainder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** Holds the options of {@code ns drain --wait}. */
final class DrainWaitOptions {
    /** A producer polls its routes every 30 s by default. */
    private static final Duration DEFAULT_QUIET_TIME = Duration.ofSeconds(60);

    @Option(
            names = "--wait",
            description =
                    "Ask the broker what is left on it, and wait until it may stop. It takes no time; see --wait-max.")
    private boolean wait;

    @Option(
            names = "--wait-max",
            paramLabel = "age",
            converter = Ages.Converter.class,
            description = "Give up after this long, such as 2h. With 0s, show once what is left.")
    private Optional<Duration> waitMax = Optional.empty();

    @Option(
            names = "--quiet-time",
            paramLabel = "age",
            converter = Ages.Converter.class,
            description = "For how long no message may have arrived. Default: 60s")
    private Optional<Duration> quietTime = Optional.empty();

    @Option(
            names = "--ignore",
            paramLabel = "KIND",
            converter = ListConverter.RemainderKinds.class,
            description = "Accept the loss of these kinds of message, such as dead-letters or broadcasting.")
    private List<Remainder.Kind> ignored = new ArrayList<>();

    @Option(
            names = "--exclude-group",
            paramLabel = "GROUP",
            converter = ListConverter.Words.class,
            description = "Accept the loss of what these groups have not read.")
    private List<String> excludedGroups = new ArrayList<>();

    @Option(
            names = "--absent-for",
            paramLabel = "age",
            converter = Ages.Converter.class,
            description =
                    "Accept the loss of what a group has not read, if it is not running and a message has waited this long for it, such as 2d.")
    private Optional<Duration> absentFor = Optional.empty();

    DrainWaitOptions() {}

    /** Each of the other options implies {@code --wait}. */
    boolean isGiven() {
        return wait
                || waitMax.isPresent()
                || quietTime.isPresent()
                || absentFor.isPresent()
                || !ignored.isEmpty()
                || !excludedGroups.isEmpty();
    }

    DrainWait.Options options() {
        return new DrainWait.Options(
                quietTime.orElse(DEFAULT_QUIET_TIME),
                waitMax,
                Set.copyOf(ignored),
                Set.copyOf(excludedGroups),
                absentFor);
    }
}
