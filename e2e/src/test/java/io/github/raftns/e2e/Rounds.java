package io.github.raftns.e2e;

import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** Supplies the rounds and RocketMQ versions of parameterized tests: few by default, many in the nightly long form. */
public final class Rounds {
    private Rounds() {}

    /** From 1: one by default, or {@code -Draftns.rounds}. */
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

    /** Every version, in every round. */
    static Stream<Arguments> ofEveryVersion() {
        return numbers()
                .boxed()
                .flatMap(round -> Stream.of(RocketmqVersion.values()).map(version -> Arguments.of(version, round)));
    }
}
