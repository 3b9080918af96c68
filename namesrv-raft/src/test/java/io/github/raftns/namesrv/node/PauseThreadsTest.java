package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.namesrv.testing.NiceValues;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What it does to a node that is started as the scripts do it is shown by {@code NodePrioritiesE2E}. */
@EnabledOnOs(OS.LINUX)
class PauseThreadsTest {
    @Test
    void aJvmThatKeepsItsPrioritiesToItselfIsLeftAlone() {
        int before = niceOfVmThread();

        PauseThreads.raisePriority();

        assertThat(niceOfVmThread()).isEqualTo(before);
    }

    private static int niceOfVmThread() {
        return await().ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> NiceValues.byThread(ProcessHandle.current().pid()), nice -> !nice.isEmpty())
                .get("VM Thread");
    }
}
