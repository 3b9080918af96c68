package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.raftns.namesrv.replication.apply.Snapshots;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Timeout(300)
class SnapshotInstallationIT {
    @TempDir
    Path directory;

    @Test
    void lookupsGetTheOldRoutesUntilTheSnapshotIsInstalled() throws Exception {
        try (Cluster cluster = Cluster.start(directory, Map.of("raft.maxStaleness", "5m"))) {
            int behind = cluster.followers().get(0);
            Broker broker = cluster.broker("broker-a");
            assertThat(broker.withTopics("Old").register(behind).code()).isZero();
            var oldRoute = cluster.lookup(behind, "Old").body();
            cluster.isolate(behind);
            for (String topic : List.of("First", "Second")) {
                assertThat(cluster.broker("of-" + topic)
                                .withTopics("Old", topic)
                                .register(cluster.leader())
                                .code())
                        .isZero();
                cluster.snapshot(cluster.leader());
            }

            try (PausedInstallation installation = new PausedInstallation()) {
                cluster.heal();
                Cluster.await(Cluster.WAIT_LIMIT).until(() -> {
                    assertThat(cluster.lookup(behind, "Old").body()).isEqualTo(oldRoute);
                    return installation.paused;
                });

                assertThat(cluster.lookup(behind, "Old").body()).isEqualTo(oldRoute);
            }

            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.knows(behind, "Second"));
            cluster.healAndVerify();
            assertThat(cluster.route("Old")).isNotEqualTo(oldRoute);
        }
    }

    /** Blocks the apply thread where it logs that it has replaced the store, before it publishes the new routes. */
    private static final class PausedInstallation extends AppenderBase<ILoggingEvent> implements AutoCloseable {
        private final Logger logger = (Logger) LoggerFactory.getLogger(Snapshots.class);
        private final CompletableFuture<Void> resumed = new CompletableFuture<>();
        private volatile boolean paused;

        PausedInstallation() {
            start();
            logger.addAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (event.getMessage().startsWith("the state went from")) {
                paused = true;
                resumed.join();
            }
        }

        @Override
        public void close() {
            resumed.complete(null);
            logger.detachAppender(this);
        }
    }
}
