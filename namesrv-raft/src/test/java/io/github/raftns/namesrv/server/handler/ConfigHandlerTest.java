package io.github.raftns.namesrv.server.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.forwarding.SubmitLimits;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ReadConfigRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import io.github.raftns.rpc.model.ClusterSetting;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConfigHandlerTest {
    private final TestNode node = new TestNode(new AdmissionLimits(8, 16 << 20, 1, 1, 1, 1));

    @Test
    void theConfigurationIsShownWithTheSwitchesAsTheyAre() {
        assertThat(shown()).isEqualTo("listenPort=9876\norderMessageEnable=false\n");

        assertThat(update(Map.of("orderMessageEnable", "true")).answer()).isEqualTo(Response.ok());

        assertThat(shown()).isEqualTo("listenPort=9876\norderMessageEnable=true\n");
    }

    @Test
    void theSameChangeSentToEveryNodeInTurnIsOneChange() {
        update(Map.of("orderMessageEnable", "true", "enableTopicList", "false"));
        var rows = node.log.rows();
        for (int again = 0; again < 2; again++) {
            assertThat(update(Map.of("orderMessageEnable", "true", "enableTopicList", "false"))
                            .answer())
                    .isEqualTo(Response.ok());
        }

        assertThat(node.log.rows()).isEqualTo(rows);
        assertThat(node.log.entries())
                .first()
                .isEqualTo(new ChangeSettings(
                        new TreeMap<>(Map.of(
                                ClusterSetting.ORDER_MESSAGE_ENABLE, true, ClusterSetting.ENABLE_TOPIC_LIST, false)),
                        false));
    }

    @Test
    void aLockedKeyRefusesAllThatCameWithIt() {
        Response answer = update(Map.of("orderMessageEnable", "true", "kvConfigPath", "/x"))
                .answer();

        assertThat(answer)
                .isEqualTo(Response.error(ResponseCode.NO_PERMISSION, "Can not update config in black list."));
        assertThat(node.log.entries()).isEmpty();
    }

    @Test
    void aWrongItemRefusesAllThatCameWithIt() {
        Response answer =
                update(Map.of("orderMessageEnable", "true", "zzz", "1")).answer();

        assertThat(answer).isEqualTo(Response.error(ResponseCode.SYSTEM_ERROR, "zzz is wrong"));
        assertThat(node.log.entries()).isEmpty();
    }

    @Test
    void nothingToChangeIsASuccessWithoutAnEntry() {
        assertThat(update(Map.of()).answer()).isEqualTo(Response.ok());
        assertThat(node.log.entries()).isEmpty();
    }

    @Test
    void aChangeThatDoesNotComeThroughIsAnsweredAsAFailure() {
        node.log.answerNextWith(new Outcome.Unknown("the leader went away"));
        RecordedCall call = update(Map.of("orderMessageEnable", "true"));
        node.time.advance(SubmitLimits.DEFAULT.adminTimeout());

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(shown()).contains("orderMessageEnable=false");
    }

    @Test
    void withoutALeaderAChangeWaitsAndIsMadeByTheNextOne() {
        node.leadership.publish(Nodes.noLeader(2));
        RecordedCall call = update(Map.of("orderMessageEnable", "true"));
        assertThat(call.isAnswered()).isFalse();

        node.leadership.publish(Nodes.leads(Nodes.N1, 3));

        assertThat(call.answer()).isEqualTo(Response.ok());
        assertThat(shown()).contains("orderMessageEnable=true");
    }

    @Test
    void aChangeAnsweredGivesItsPermitBackAndAFullAdmissionLimitIsBusy() {
        node.log.pause();
        RecordedCall first = update(Map.of("orderMessageEnable", "true"));
        assertThat(update(Map.of("orderMessageEnable", "true")).answer()).isEqualTo(OutcomeReply.overloaded());
        node.log.resume();
        assertThat(first.answer()).isEqualTo(Response.ok());

        assertThat(update(Map.of("orderMessageEnable", "false")).answer()).isEqualTo(Response.ok());
    }

    private RecordedCall update(Map<String, String> properties) {
        return node.ask(new UpdateConfigRequest(new TreeMap<>(properties)));
    }

    private String shown() {
        return StandardCharsets.UTF_8
                .decode(node.ask(new ReadConfigRequest()).answer().body().buffer())
                .toString();
    }
}
