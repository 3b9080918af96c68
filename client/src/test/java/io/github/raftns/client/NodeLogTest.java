package io.github.raftns.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.testkit.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class NodeLogTest {
    private static final HostPort NODE = new HostPort("ns-1", 9876);

    private final CapturedLog captured = new CapturedLog(NameServerClient.class);
    private final ManualTime time = new ManualTime();
    private final NodeLog log = new NodeLog(time);

    @AfterEach
    void stopListening() {
        captured.close();
    }

    @Test
    void nodeThatIsNowQuickAndNowSlowTakesALineInTenSeconds() {
        for (int i = 0; i < 600; i++) { // a minute
            log.healthChanged(NODE, NodeHealth.HEALTHY, NodeHealth.SLOW, "late");
            log.healthChanged(NODE, NodeHealth.SLOW, NodeHealth.HEALTHY, "quick");
            time.advance(NodeLog.BETWEEN_LINES.dividedBy(100));
        }
        assertThat(captured.messages(Level.INFO)).hasSize(6);
        assertThat(captured.messages(Level.INFO).get(1)).contains("untold-before=199");
        assertThat(captured.messages(Level.WARN)).isEmpty();
    }

    @Test
    void nodeThatIsMarkedDownIsAWarningWhateverWasLoggedBefore() {
        log.healthChanged(NODE, NodeHealth.HEALTHY, NodeHealth.SILENT, "late");
        log.healthChanged(NODE, NodeHealth.SILENT, NodeHealth.LEFT, "silent");
        log.healthChanged(new HostPort("ns-2", 9876), NodeHealth.HEALTHY, NodeHealth.LEFT, "gone");
        assertThat(captured.messages(Level.WARN)).hasSize(2);
    }
}
