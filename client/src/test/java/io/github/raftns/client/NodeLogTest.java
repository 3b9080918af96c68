package io.github.raftns.client;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.raftns.client.api.Standing;
import io.github.raftns.client.testing.ManualTime;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class NodeLogTest {
    private static final HostPort NODE = new HostPort("ns-1", 9876);

    private final Logger logger = (Logger) LoggerFactory.getLogger(NameServerClient.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final ManualTime time = new ManualTime();
    private final NodeLog log = new NodeLog(time);

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    @Test
    void nodeThatIsNowQuickAndNowSlowTakesALineInTenSeconds() {
        for (int i = 0; i < 600; i++) { // a minute
            log.healthChanged(NODE, Standing.WELL, Standing.SLOW, "late");
            log.healthChanged(NODE, Standing.SLOW, Standing.WELL, "quick");
            time.advance(NodeLog.BETWEEN_LINES.dividedBy(100));
        }
        assertThat(previous(Level.INFO)).hasSize(6);
        assertThat(previous(Level.INFO).get(1)).contains("untold-before=199");
        assertThat(previous(Level.WARN)).isEmpty();
    }

    @Test
    void nodeThatIsMarkedDownIsAWarningWhateverWasLoggedBefore() {
        log.healthChanged(NODE, Standing.WELL, Standing.SILENT, "late");
        log.healthChanged(NODE, Standing.SILENT, Standing.LEFT, "silent");
        log.healthChanged(new HostPort("ns-2", 9876), Standing.WELL, Standing.LEFT, "gone");
        assertThat(previous(Level.WARN)).hasSize(2);
    }

    private List<String> previous(Level level) {
        return lines.list.stream()
                .filter(line -> line.getLevel() == level)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }
}
