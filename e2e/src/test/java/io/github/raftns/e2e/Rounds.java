package io.github.raftns.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** Supplies the rounds and RocketMQ versions of parameterized tests: few by default, many in the nightly long form. */
public final class Rounds {
    private Rounds() {}

    /** Returns the numbers of the rounds, from 1. There is one round unless {@code -Draftns.rounds} sets more. */
    public static IntStream numbers() {
        return IntStream.rangeClosed(1, TestJvm.rounds());
    }

    /** The latest by default, and every one in the long form ({@code -Draftns.full}). */
    static List<RocketmqVersion> latestVersion() {
        return TestJvm.isFullForm() ? List.of(RocketmqVersion.values()) : List.of(RocketmqVersion.V5_5_0);
    }

    /** The eldest by default, and every one in the long form ({@code -Draftns.full}). */
    static List<RocketmqVersion> eldestVersion() {
        return TestJvm.isFullForm() ? List.of(RocketmqVersion.values()) : List.of(RocketmqVersion.V4_9_7);
    }

    /** Returns the releases of the first list, and in the long form also those of the second. Spaces separate them. */
    public static Stream<String> releases(String always, String inLongForm) {
        return Stream.of((TestJvm.isFullForm() ? always + " " + inLongForm : always).split(" "));
    }

    /** Returns the first cases, or all in the long form. */
    public static Stream<Arguments> first(int count, Arguments... cases) {
        return Stream.of(cases).limit(TestJvm.isFullForm() ? cases.length : count);
    }

    /** The {@link #eldestVersion()}, in every round. */
    static Stream<Arguments> ofEldestVersion() {
        return numbers()
                .boxed()
                .flatMap(round -> eldestVersion().stream().map(version -> Arguments.of(version, round)));
    }

    /** Checks a promised time. The short form shares the machine with other tests, and allows three times as long. */
    public static void assertWithinPromise(String what, Duration measured, Duration promised) {
        assertThat(measured).as(what).isLessThanOrEqualTo(promised.multipliedBy(TestJvm.isFullForm() ? 1 : 3));
    }
}
