package io.github.raftns.rpc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.FrameLimits;
import org.junit.jupiter.api.Test;

class ReceiveBudgetTest {
    private static final int FRAME = 1 << 20;

    private final FrameLimits limits =
            FrameLimits.defaults().withFrameBytesMax(FRAME).withUnfinishedBytesMax(4L * FRAME);

    @Test
    void aHostWithItsWholeShareWaitsAndLetsOthersPass() {
        ReceiveBudget budget = new ReceiveBudget(limits, 25);
        ReceiveBudget.Reservation first = budget.reserve("greedy", FRAME, () -> {});
        ReceiveBudget.Reservation second = budget.reserve("greedy", FRAME, () -> {});

        assertThat(second.isGranted()).isFalse();
        assertThat(budget.reserve("other", FRAME, () -> {}).isGranted()).isTrue();

        budget.release(first);

        assertThat(second.isGranted()).isTrue();
        assertThat(budget.bytesHeld()).isEqualTo(2L * FRAME);
    }

    @Test
    void aBudgetOfOneFrameStillLeavesOneToOthers() {
        ReceiveBudget budget = new ReceiveBudget(limits.withUnfinishedBytesMax(FRAME), 25);

        assertThat(budget.reserve("greedy", FRAME, () -> {}).isGranted()).isTrue();
        assertThat(budget.reserve("other", FRAME, () -> {}).isGranted()).isTrue();
    }

    @Test
    void withoutSharesOneHostMayHoldEverythingAndOthersWaitInOrder() {
        ReceiveBudget budget = new ReceiveBudget(limits.withUnfinishedBytesMax(FRAME + 10));

        assertThat(budget.reserve("greedy", FRAME, () -> {}).isGranted()).isTrue();
        assertThat(budget.reserve("greedy", FRAME, () -> {}).isGranted()).isFalse();
        assertThat(budget.reserve("other", 1, () -> {}).isGranted()).isFalse();
    }
}
