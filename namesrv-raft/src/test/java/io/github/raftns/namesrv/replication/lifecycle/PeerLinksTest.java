package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.testkit.CapturedLog;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerLinksTest {
    private final ManualTime time = new ManualTime();
    private final PeerLinks links = new PeerLinks(Duration.ofSeconds(1), time);
    private final MemberReports reports = leader(1).hearing(follower(2), follower(3));

    @Test
    void aLeaderThatNoFollowerCallsHandsOver() {
        rounds(7);

        assertThat(links.successor(reports)).isPresent();
    }

    @Test
    void membersThatCannotCallAreReportedOnlyAfterAMinute() {
        rounds(59);
        assertThat(links.warning(reports.self())).isEmpty();

        rounds(1);
        assertThat(links.warning(reports.self()).orElseThrow()).contains("[n2, n3]", "host-1:9877");
    }

    @Test
    void aLeaderThatAQuorumCallsStaysAndNamesTheOthers() {
        rounds(60, 2);

        assertThat(links.successor(reports)).isEmpty();
        assertThat(links.warning(reports.self()).orElseThrow()).contains("[n3]");
    }

    @Test
    void aPauseOfThisNodeProvesNothing() {
        rounds(1);
        time.advance(Duration.ofMinutes(5));
        rounds(1);

        assertThat(links.warning(reports.self())).isEmpty();
    }

    @Test
    void aPeerThatIsDownIsLoggedOnceAMinute() {
        try (CapturedLog log = new CapturedLog(PeerLinks.class)) {
            for (int second = 0; second < 180; second++) {
                links.update(leader(1).hearing(follower(2)));
                time.advance(Duration.ofSeconds(1));
            }

            assertThat(log.messages()).hasSize(3).allMatch(line -> line.contains("event=peer-down peer=n3"));
        }
    }

    private void rounds(int count, int... callers) {
        for (int round = 0; round < count; round++) {
            IntStream.of(callers).mapToObj(ReportBuilder::id).forEach(links::onHello);
            links.update(reports);
            time.advance(Duration.ofSeconds(1));
        }
    }
}
