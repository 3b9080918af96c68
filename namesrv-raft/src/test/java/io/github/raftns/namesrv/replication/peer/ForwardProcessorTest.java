package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.leadership.HeartbeatReport;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.state.cluster.FeatureGate;
import io.github.raftns.namesrv.state.codec.LeaderRequestCodec;
import io.github.raftns.namesrv.state.codec.OutcomeCodec;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ForwardProcessorTest implements LeaderApi {
    private static final Outcome OF_LEVEL_TWO = new Outcome.Refused(Refusal.FEATURE_LEVEL_TOO_LOW, "too new");

    @Test
    void aFollowerGetsNoOutcomeThatItsReleaseMayNotKnow() {
        assertThat(answerAt(1)).isInstanceOf(Outcome.Unknown.class);
        assertThat(answerAt(2)).isEqualTo(OF_LEVEL_TWO);
    }

    private Outcome answerAt(int level) {
        RuntimeHandlers handlers = new RuntimeHandlers("history", new FeatureGate(() -> level), this, null, null);
        byte[] reply = new ForwardProcessor(() -> Optional.of(handlers), Runnable::run)
                .answer(new ForwardRequest("history", LeaderRequestCodec.encode(SampleMessages.WRITE)))
                .toCompletableFuture()
                .join();
        return OutcomeCodec.decode(ByteBuffer.wrap(reply));
    }

    @Override
    public CompletionStage<Outcome> handle(LeaderRequest request) {
        return CompletableFuture.completedStage(OF_LEVEL_TWO);
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        throw new AssertionError("no report is sent");
    }
}
