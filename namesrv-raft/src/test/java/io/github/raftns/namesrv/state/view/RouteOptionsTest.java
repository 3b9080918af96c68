package io.github.raftns.namesrv.state.view;

import static io.github.raftns.namesrv.state.view.Rows.at;
import static io.github.raftns.namesrv.state.view.Rows.group;
import static io.github.raftns.namesrv.state.view.Rows.order;
import static io.github.raftns.namesrv.state.view.Rows.orderGone;
import static io.github.raftns.namesrv.state.view.Rows.replica;
import static io.github.raftns.namesrv.state.view.Rows.setting;
import static io.github.raftns.namesrv.state.view.Rows.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.codec.MemberGroupBody;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What routes owe to the configuration of the cluster: order configuration and acting masters. */
class RouteOptionsTest {
    private static final RouteChange ORDERED = setting(ClusterSetting.ORDER_MESSAGE_ENABLE, true);
    private static final RouteChange ACTING = setting(ClusterSetting.SUPPORT_ACTING_MASTER, true);
    private static final String SYNC_TOPIC = "rmq_sys_SYNC_BROKER_MEMBER_b1";

    private final RouteViewHolder views = new RouteViewHolder();
    private long index;

    @Test
    void orderConfigurationIsShownWhileItsSwitchIsOn() {
        publish(group("b1"), replica("b1", 0, "h:1").put(), topic("b1", "T"), order("T", "b1:4;b2:4"));
        assertThat(route("T", false, null)).doesNotContain("orderTopicConf");

        publish(ORDERED);
        assertThat(route("T", false, null))
                .isEqualTo("{\"brokerDatas\":[{\"brokerAddrs\":{0:\"h:1\"},\"brokerName\":\"b1\",\"cluster\":\"CL\","
                        + "\"enableActingMaster\":false}],\"filterServerTable\":{},\"orderTopicConf\":\"b1:4;b2:4\","
                        + "\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":6,\"readQueueNums\":4,\"topicSysFlag\":0,"
                        + "\"writeQueueNums\":4}]}");
        assertThat(route("T", true, null))
                .startsWith("{\"brokerDatas\":[{\"brokerAddrs\":{\"0\":\"h:1\"}")
                .contains(",\"filterServerTable\":{},\"orderTopicConf\":\"b1:4;b2:4\",\"queueDatas\":");

        publish(setting(ClusterSetting.ORDER_MESSAGE_ENABLE, false));
        assertThat(route("T", false, null)).doesNotContain("orderTopicConf");
    }

    @Test
    void orderConfigurationOfAnotherTopicOrNamespaceIsNotShown() {
        publish(
                ORDERED,
                group("b1"),
                replica("b1", 0, "h:1").put(),
                topic("b1", "T"),
                order("U", "b1:4"),
                new RouteChange.KvPut(new KvKey(new KvNamespace("NS"), "T"), new KvValue("b1:4")));
        assertThat(route("T", false, null)).doesNotContain("orderTopicConf");
    }

    @Test
    void aChangedItemIsSeenAndOthersKeepTheirBodies() {
        publish(ORDERED, group("b1"), replica("b1", 0, "h:1").put(), topic("b1", "T"), topic("b1", "U"));
        assertThat(route("T", true, null)).doesNotContain("orderTopicConf");
        EncodedBody other = body("U", true, null);

        publish(order("T", "b1:4"));
        assertThat(route("T", true, null)).contains("\"orderTopicConf\":\"b1:4\"");
        publish(order("T", "b1:8"));
        assertThat(route("T", true, null)).contains("\"orderTopicConf\":\"b1:8\"");
        publish(orderGone("T"));
        assertThat(route("T", true, null)).doesNotContain("orderTopicConf");

        assertThat(body("U", true, null)).isSameAs(other);
    }

    @Test
    void orderConfigurationIsEscapedByDialectAndSurvivesTheZoneFilter() {
        publish(
                ORDERED,
                group("b1"),
                replica("b1", 0, "h:1").zone("east").put(),
                topic("b1", "T"),
                order("T", "b\u4e2d/\"\\:4"));

        assertThat(route("T", false, null)).contains("\"orderTopicConf\":\"b\u4e2d/\\\"\\\\:4\"");
        assertThat(route("T", true, null)).contains("\"orderTopicConf\":\"b\\u4E2D\\/\\\"\\\\:4\"");
        assertThat(route("T", false, "west"))
                .isEqualTo("{\"brokerDatas\":[],\"filterServerTable\":{},\"orderTopicConf\":\"b\u4e2d/\\\"\\\\:4\","
                        + "\"queueDatas\":[]}");
    }

    @Test
    void theSmallestIdStandsUnderTheMastersNumber() {
        publish(ACTING, group("b1"), slave(1, "h:2"), slave(2, "h:3"), topic("b1", "T"));

        assertThat(route("T", false, null))
                .isEqualTo("{\"brokerDatas\":[{\"brokerAddrs\":{0:\"h:2\",2:\"h:3\"},\"brokerName\":\"b1\","
                        + "\"cluster\":\"CL\",\"enableActingMaster\":true}],\"filterServerTable\":{},\"queueDatas\":["
                        + "{\"brokerName\":\"b1\",\"perm\":4,\"readQueueNums\":4,\"topicSysFlag\":0,"
                        + "\"writeQueueNums\":4}]}");
        assertThat(route("T", true, null)).contains("{\"0\":\"h:2\",\"2\":\"h:3\"}");

        publish(replica("b1", 0, "h:1").acting(ActingMaster.ENABLED).put());
        assertThat(route("T", false, null)).contains("{0:\"h:1\",1:\"h:2\",2:\"h:3\"}", "\"perm\":6");
    }

    @Test
    void otherRepliesShowTheRealIds() {
        publish(ACTING, group("b1"), slave(1, "h:2"), slave(2, "h:3"), topic("b1", "T"), topic("b1", SYNC_TOPIC));

        assertThat(route(SYNC_TOPIC, false, null)).contains("{1:\"h:2\",2:\"h:3\"}", "\"perm\":4");
        assertThat(text(views.view().clusterInfo())).contains("{1:\"h:2\",2:\"h:3\"}");
        assertThat(text(MemberGroupBody.encode(
                        new ClusterName("CL"),
                        new BrokerName("b1"),
                        views.view().memberGroup(new BrokerName("b1")))))
                .contains("{1:\"h:2\",2:\"h:3\"}");
    }

    @Test
    void anActingMasterNeedsBothTheClusterSettingAndTheBrokersFlag() {
        publish(
                group("b1"),
                slave(1, "h:2"),
                topic("b1", "T"),
                group("b2"),
                replica("b2", 1, "h:4").acting(ActingMaster.DISABLED).put(),
                topic("b2", "U"));
        assertThat(route("T", false, null)).contains("{1:\"h:2\"}");
        publish(ACTING);
        assertThat(route("T", false, null)).contains("{0:\"h:2\"}");
        assertThat(route("U", false, null)).contains("{1:\"h:4\"}", "\"perm\":6");
        publish(setting(ClusterSetting.SUPPORT_ACTING_MASTER, false));
        assertThat(route("T", false, null)).contains("{1:\"h:2\"}");
    }

    @Test
    void aGroupWithAnActingMasterBelongsToItsZoneAlone() {
        publish(
                group("b1"),
                replica("b1", 1, "h:2")
                        .acting(ActingMaster.ENABLED)
                        .zone("east")
                        .put(),
                topic("b1", "T"));
        assertThat(route("T", false, "west")).contains("{1:\"h:2\"}");

        publish(ACTING);
        assertThat(route("T", false, "west"))
                .isEqualTo("{\"brokerDatas\":[],\"filterServerTable\":{},\"queueDatas\":[]}");
        assertThat(route("T", false, "east")).contains("{0:\"h:2\"}");
    }

    private static RouteChange slave(long id, String address) {
        return replica("b1", id, address).acting(ActingMaster.ENABLED).put();
    }

    private void publish(RouteChange... changes) {
        index++;
        views.publish(at(index), List.of(changes));
    }

    private String route(String topic, boolean standardJson, String zone) {
        return text(body(topic, standardJson, zone));
    }

    private EncodedBody body(String topic, boolean standardJson, String zone) {
        return views.view().route(new TopicName(topic), standardJson, zone).orElseThrow();
    }

    private static String text(EncodedBody body) {
        return new String(body.toByteArray(), StandardCharsets.UTF_8);
    }
}
