package io.github.raftns.namesrv.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
    @Test
    void aFloodOfRequestsLetsTheThreadsOtherTasksRun() {
        ManualTime thread = new ManualTime();
        TaskQueue queue = new TaskQueue(thread, () -> {});
        List<String> ran = new ArrayList<>();
        int requests = 3 * TaskQueue.REQUESTS_PER_DRAIN;
        for (int i = 0; i < requests; i++) {
            queue.request(() -> ran.add("request"));
        }
        thread.after(Duration.ZERO, () -> ran.add("other"));

        thread.advance(Duration.ZERO);

        assertThat(ran).hasSize(requests + 1);
        assertThat(ran.indexOf("other")).isEqualTo(TaskQueue.REQUESTS_PER_DRAIN);
    }
}
