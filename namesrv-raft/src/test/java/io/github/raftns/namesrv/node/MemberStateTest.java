package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.lifecycle.LifecycleStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberStateTest {
    private boolean isolated;
    private final MemberState state = new MemberState(() -> isolated);

    @Test
    void aNodeThatReachesALeaderIsReadyOnlyAsACaughtUpMember() {
        update("waiting for a leader to record this node's new address", true);
        assertThat(state.whyNotReady()).hasValue("waiting for a leader to record this node's new address");
        assertThat(state.firstActive().toCompletableFuture()).isNotDone();

        update("", true);
        assertThat(state.firstActive().toCompletableFuture()).isDone();
        assertThat(state.whyNotReady()).get().asString().contains("has not caught up");

        state.markCaughtUp();
        assertThat(state.whyNotReady()).isEmpty();

        isolated = true;
        assertThat(state.whyNotReady()).get().asString().contains("has not caught up");
    }

    @Test
    void aNodeThatReachesNoLeaderStaysReady() {
        isolated = true;
        update("", false);

        assertThat(state.whyNotReady()).isEmpty();
    }

    private void update(String waitingFor, boolean leaderReachable) {
        state.update(new LifecycleStatus(
                waitingFor, leaderReachable, !leaderReachable, List.of(), List.of(), Optional.empty()));
    }
}
