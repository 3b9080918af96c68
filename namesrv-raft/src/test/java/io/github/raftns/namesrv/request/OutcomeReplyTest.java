package io.github.raftns.namesrv.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.LogIndex;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutcomeReplyTest {
    @Test
    void overloadIsSaidInStocksText() {
        assertThat(OutcomeReply.failure(new Outcome.Overloaded("queue")))
                .isEqualTo(Response.error(
                        ResponseCode.SYSTEM_BUSY, "[OVERLOAD]system busy, start flow control for a while"));
    }

    @Test
    void everyRefusalHasItsOwnText() {
        Set<String> texts = new HashSet<>();
        for (Refusal refusal : Refusal.values()) {
            Response response = OutcomeReply.failure(new Outcome.Refused(refusal, "detail"));
            assertThat(response.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
            assertThat(response.remark()).startsWith("refused, ").endsWith(": detail");
            texts.add(response.remark());
        }
        assertThat(texts).hasSize(Refusal.values().length);
    }

    @Test
    void aTakenNameIsSaidToBeFreeOneDay() {
        assertThat(OutcomeReply.failure(new Outcome.Refused(Refusal.NAME_TAKEN, "a/0 is held by h0, h9 claims it"))
                        .remark())
                .isEqualTo("refused, another broker has this name, so stop or rename one of them:"
                        + " a/0 is held by h0, h9 claims it");
    }

    @Test
    void anOutcomeThatIsNotKnownIsSaidToBeSo() {
        Response response = OutcomeReply.failure(new Outcome.Unknown("timeout"));

        assertThat(response.code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(response.remark()).contains("may or may not be applied", "timeout");
    }

    @Test
    void noLeaderIsBusyForStockPeersAndNotLeaderForNativeOnes() {
        Outcome outcome = new Outcome.NotLeader("n2");

        assertThat(OutcomeReply.failure(outcome).code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(OutcomeReply.nativeFailure(outcome).code()).isEqualTo(ResponseCode.NOT_LEADER);
        assertThat(OutcomeReply.nativeFailure(outcome).remark()).contains("n2");
    }

    @Test
    void eachFailureOfANativeWriteSaysWhatARepeatWillFind() {
        Response unknown = OutcomeReply.nativeFailure(new Outcome.Unknown("timeout"));
        Response expired = OutcomeReply.nativeFailure(new Outcome.Refused(Refusal.SESSION_EXPIRED, "gone"));
        Response busy = OutcomeReply.nativeFailure(new Outcome.Overloaded("the table is full"));
        Outcome refused = new Outcome.Refused(Refusal.UNKNOWN_BROKER, "b");

        assertThat(unknown.code()).isEqualTo(ResponseCode.OUTCOME_UNKNOWN);
        assertThat(unknown.remark())
                .isEqualTo(OutcomeReply.failure(new Outcome.Unknown("timeout")).remark());
        assertThat(expired.code()).isEqualTo(ResponseCode.SESSION_EXPIRED);
        assertThat(expired.remark()).endsWith("not known any more: gone");
        assertThat(busy)
                .isEqualTo(Response.error(ResponseCode.SYSTEM_BUSY, "busy, nothing was changed: the table is full"));
        assertThat(OutcomeReply.nativeFailure(refused)).isEqualTo(OutcomeReply.failure(refused));
    }

    @Test
    void successIsNoFailure() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OutcomeReply.failure(new Outcome.Applied(new LogIndex(1), 0)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OutcomeReply.nativeFailure(new Outcome.Unchanged(new LogIndex(1))));
    }
}
