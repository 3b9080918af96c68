package io.github.raftns.lab.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.raftns.lab.process.Lab;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks how the lab reads an application's reports, which a shell prints here. */
final class StockApplicationIT {
    @Test
    void anApplicationStaysReadyAfterItsReportHasLeftTheKeptLines() throws Exception {
        try (Lab lab = Lab.open("long-output")) {
            ApplicationSpec spec = ApplicationSpec.of("5.5.1", "127.0.0.1:" + lab.freePort());
            List<String> shell = List.of("/bin/sh", "-c", "echo READY; seq 10000");
            StockApplication application = StockApplication.startElsewhere(lab, spec, shell, "");

            application.child().awaitLine("the last line", "10000"::equals, Duration.ofMinutes(1));

            assertThat(application.child().output().lines()).doesNotContain("READY");
            assertThatCode(application::awaitReady).doesNotThrowAnyException();
        }
    }
}
