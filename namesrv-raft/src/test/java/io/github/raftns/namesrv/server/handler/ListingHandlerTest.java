package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.SystemTopicsRequest;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ListingHandlerTest {
    private final TestNode node = new TestNode(new AdmissionLimits(8, 16 << 20, 1, 1, 1, 1));

    @Test
    void aListThatNamesABrokerHasOnlyItsTopics() {
        node.register(broker("a").with("shared", "of-a"));
        node.register(broker("b").with("shared", "of-b"));

        Response answer =
                node.ask(new TopicListRequest(Optional.of(new BrokerName("a")))).answer();

        assertThat(answer.body().toString()).contains("shared", "of-a").doesNotContain("of-b");
    }

    @Test
    void aSmallListIsAnsweredOnTheEventLoop() {
        node.register(broker("b").with("t1"));
        node.workers.full(true);

        assertThat(node.ask(new TopicListRequest()).answer()).isEqualTo(Response.ok(view().topicList()));
        assertThat(node.ask(new ClusterInfoRequest()).answer()).isEqualTo(Response.ok(view().clusterInfo()));
    }

    @Test
    void aLongListIsEncodedOnAWorkerAndIsQuickFromThenOn() {
        node.register(withManyTopics());
        node.workers.pause();
        RecordedCall first = node.ask(new TopicListRequest());
        assertThat(first.isAnswered()).isFalse();
        assertThat(view().isTopicListEncoded()).isFalse();

        node.workers.resume();
        assertThat(first.answer()).isEqualTo(Response.ok(view().topicList()));
        assertThat(text(first)).contains("\"t0\"", "\"t1000\"");

        node.workers.full(true);
        assertThat(node.ask(new TopicListRequest()).answer()).isEqualTo(first.answer());
    }

    @Test
    void aLongListShowsWhatIsThereWhenItIsEncoded() {
        node.register(withManyTopics());
        node.workers.pause();
        RecordedCall call = node.ask(new TopicListRequest());
        node.log.append(new DeleteTopic(new TopicName("t0"), null));
        node.workers.resume();

        assertThat(text(call)).doesNotContain("\"t0\"").contains("\"t1\"");
    }

    @Test
    void manyBrokersAreALongListToo() {
        for (int i = 0; i <= ListingHandler.INLINE_MAX; i++) {
            node.register(broker("b" + i));
        }
        node.workers.pause();
        RecordedCall call = node.ask(new ClusterInfoRequest());
        assertThat(call.isAnswered()).isFalse();
        node.workers.resume();

        assertThat(call.answer()).isEqualTo(Response.ok(view().clusterInfo()));
    }

    @Test
    void aFullAdmissionLimitAndFullWorkersAreBusyAndGiveThePermitBack() {
        node.register(withManyTopics());
        node.workers.full(true);
        assertThat(node.ask(new TopicListRequest()).answer()).isEqualTo(OutcomeReply.overloaded());
        node.workers.full(false);
        node.workers.pause();
        RecordedCall first = node.ask(new TopicListRequest());
        assertThat(first.isAnswered()).isFalse();

        assertThat(node.ask(new TopicListRequest()).answer()).isEqualTo(OutcomeReply.overloaded());

        node.workers.resume();
        assertThat(first.answer().code()).isZero();
        assertThat(node.count("raftns.sheds", "lane", "listing")).isEqualTo(1);
    }

    @Test
    void filteredTopicListsAreAnsweredOnTheEventLoopWhileTheyAreShort() {
        node.register(broker("b").with("t1"));
        node.register(broker("d").in("c2").with("t2"));
        node.workers.full(true);

        assertThat(text(node.ask(ofCluster("c2")))).isEqualTo("{\"topicList\":[\"t2\"]}");
        assertThat(text(node.ask(ofCluster("c9")))).isEqualTo("{\"topicList\":[]}");
        assertThat(text(node.ask(new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_SUBSCRIBED))))
                .isEqualTo("{\"topicList\":[]}");
        assertThat(text(node.ask(new SystemTopicsRequest())))
                .isEqualTo("{\"brokerAddr\":\"b-0:10911\",\"topicList\":[\"b\",\"c1\",\"c2\",\"d\"]}");
    }

    @Test
    void aLongFilteredListIsMadeByAWorkerEachTime() {
        node.register(withManyTopics());
        for (int ask = 0; ask < 2; ask++) {
            node.workers.pause();
            RecordedCall call = node.ask(ofCluster("c1"));
            assertThat(call.isAnswered()).isFalse();
            node.workers.resume();
            assertThat(call.answer()).isEqualTo(Response.ok(view().topicList()));
        }
    }

    @Test
    void eachSwitchDisablesItsOwnListsAndNoOther() {
        node.register(broker("b").with("t1"));
        Response disabled = Response.error(ResponseCode.SYSTEM_ERROR, "disable");

        turnOff(ClusterSetting.ENABLE_TOPIC_LIST);
        assertThat(node.ask(ofCluster("c1")).answer()).isEqualTo(disabled);
        for (UnitTopicsRequest.Kind kind : UnitTopicsRequest.Kind.values()) {
            assertThat(node.ask(new UnitTopicsRequest(kind)).answer()).isEqualTo(disabled);
        }
        assertThat(node.ask(new TopicListRequest()).answer().code()).isZero();

        turnOff(ClusterSetting.ENABLE_ALL_TOPIC_LIST);
        assertThat(node.ask(new TopicListRequest()).answer()).isEqualTo(disabled);
        assertThat(node.ask(new SystemTopicsRequest()).answer().code()).isZero();
        assertThat(node.ask(new ClusterInfoRequest()).answer().code()).isZero();
    }

    private void turnOff(ClusterSetting setting) {
        node.log.append(new ChangeSettings(new TreeMap<>(Map.of(setting, false)), false));
    }

    private static ClusterTopicsRequest ofCluster(String cluster) {
        return new ClusterTopicsRequest(new ClusterName(cluster));
    }

    private static String text(RecordedCall call) {
        return StandardCharsets.UTF_8.decode(call.answer().body().buffer()).toString();
    }

    private RouteView view() {
        return node.log.views().view();
    }

    private static Brokers withManyTopics() {
        return broker("b")
                .with(IntStream.rangeClosed(0, ListingHandler.INLINE_MAX)
                        .mapToObj(i -> "t" + i)
                        .toArray(String[]::new));
    }
}
