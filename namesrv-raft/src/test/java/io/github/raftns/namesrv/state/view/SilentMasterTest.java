package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what routes show of the broker name b while its master is fenced for its silence. The topic is named as unordered unless a test says otherwise. */
class SilentMasterTest {
    private static final TopicName ORDERS = new TopicName("orders");
    private static final int READ = 4;
    private static final int READ_WRITE = 6;
    private static final BrokerName B = new BrokerName("b");
    private static final Rows.ReplicaSketch MASTER = Rows.replica("b", 0, "b:1").zone("east");
    private static final Rows.ReplicaSketch SLAVE = Rows.replica("b", 2, "b:2");
    private static final Rows.ReplicaSketch OTHER = Rows.replica("a", 0, "a:1").zone("west");

    private final RouteViewHolder views = new RouteViewHolder();

    @BeforeEach
    void fenceTheMaster() {
        apply(Rows.group("b"), Rows.topic("b", "orders"), silent(MASTER), Rows.unordered("orders"));
    }

    @Test
    void byDefaultTheRouteStaysToTheByteBesideAWritableMaster() {
        addOtherBroker();
        apply(Rows.unorderedGone("orders"), MASTER.put());
        String live = views.view().routeTag(ORDERS);

        apply(silent(MASTER));

        assertThat(views.view().routeTag(ORDERS)).isEqualTo(live);
        assertThat(closedTopics()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "ord*", "*"})
    void aPatternClosesItAtOnceAndItsRemovalOpensItAgain(String pattern) {
        addOtherBroker();
        apply(Rows.unorderedGone("orders"), Rows.unordered("order"), Rows.unordered("orders-*"));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);

        apply(Rows.unordered(pattern));
        assertThat(permissionOfB(null)).isEqualTo(READ);
        assertThat(closedTopics()).containsExactly(ORDERS);

        apply(Rows.unorderedGone(pattern));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
    }

    @Test
    void aTopicDoesNotCountAsClosedByTheFenceIfItStaysWritableOrIsClosedAnyway() {
        assertThat(closedTopics()).as("on one broker").isEmpty();
        addOtherBroker();
        apply(Rows.order("orders", "a:4;b:4"));
        assertThat(closedTopics()).as("ordered").isEmpty();
        apply(Rows.orderGone("orders"), Rows.topic("b", "orders", 4, READ));
        assertThat(closedTopics()).as("read-only").isEmpty();
        apply(Rows.topic("b", "orders"), Rows.group("b", "CL", 2, true));
        assertThat(closedTopics()).as("wiped").isEmpty();
    }

    @Test
    void aTopicOnThatBrokerAloneKeepsItsRouteToTheByte() {
        String fenced = views.view().routeTag(ORDERS);
        apply(MASTER.put());
        assertThat(views.view().routeTag(ORDERS)).isEqualTo(fenced);
    }

    @Test
    void aSilentMasterLosesOnlyItsWritePermissionAndOnlyWhileAnotherMasterIsWritable() {
        addOtherBroker();
        assertThat(route(null)).containsExactly("0=a:1", "0=b:1");
        assertThat(permissionOfB(null)).isEqualTo(READ);
        apply(Rows.group("a", "CL", 2, true));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
        apply(Rows.group("a"), Rows.topic("a", "orders", 4, 4));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
        apply(Rows.topic("a", "orders", 0, 6));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
        apply(Rows.topic("a", "orders"), silent(OTHER));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
        apply(OTHER.put());
        assertThat(permissionOfB(null)).isEqualTo(READ);
        apply(MASTER.put());
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aTopicWithAnOrderItemKeepsItsWritePermission(boolean orderMessageEnable) {
        addOtherBroker();
        apply(Rows.setting(ClusterSetting.ORDER_MESSAGE_ENABLE, orderMessageEnable));

        apply(Rows.order("orders", "a:4;b:4"));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
        apply(Rows.orderGone("orders"));
        assertThat(permissionOfB(null)).isEqualTo(READ);
    }

    @ParameterizedTest
    @CsvSource({"a, FIFO", "b, FIFO", "a, LITE", "b, LITE", "a, COMPACTION", "b, COMPACTION"})
    void aTopicThatAnyBrokerReportsWithAMarkKeepsItsWritePermissionUntilADrain(String reporter, OrderMark mark) {
        addOtherBroker();
        ReportedTopic marked = new ReportedTopic(views.view().topic(B, ORDERS).config(), null, mark);

        apply(Rows.topics(reporter, TopicSet.of(marked)).toArray(RouteChange[]::new));
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
        apply(Rows.group("b", "CL", 2, true));
        assertThat(permissionOfB(null)).isEqualTo(READ);
    }

    @Test
    void aSlaveActsForItOnlyOnceItIsRemoved() {
        apply(Rows.setting(ClusterSetting.SUPPORT_ACTING_MASTER, true));
        apply(SLAVE.acting(ActingMaster.ENABLED).put());
        assertThat(route(null)).containsExactly("0=b:1", "2=b:2");
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);

        apply(Rows.replicaGone("b", 0));

        assertThat(route(null)).containsExactly("0=b:2");
        assertThat(permissionOfB(null)).isEqualTo(READ);
    }

    @Test
    void anActingSlaveThatHangsKeepsItsRoleToo() {
        Rows.ReplicaSketch first = Rows.replica("b", 1, "b:3").acting(ActingMaster.ENABLED);
        apply(Rows.setting(ClusterSetting.SUPPORT_ACTING_MASTER, true), Rows.replicaGone("b", 0));

        apply(silent(first), SLAVE.acting(ActingMaster.ENABLED).put());

        assertThat(route(null)).containsExactly("0=b:3", "2=b:2");
        assertThat(views.view().memberGroup(B)).containsOnlyKeys(new BrokerId(1), new BrokerId(2));
    }

    @Test
    void aSilentSlaveIsListedOnlyWithoutALiveReplicaAndChangesNoPermission() {
        addOtherBroker();

        apply(MASTER.put(), silent(SLAVE));
        assertThat(route(null)).containsExactly("0=a:1", "0=b:1");
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
        apply(Rows.replicaGone("b", 0));
        assertThat(route(null)).containsExactly("0=a:1", "2=b:2");
        assertThat(permissionOfB(null)).isEqualTo(READ_WRITE);
    }

    @Test
    void aSilentMasterKeepsItsPlaceInStocksOrderOfQueues() {
        apply(
                Rows.group("p"),
                Rows.topic("p", "orders"),
                Rows.replica("p", 0, "p:1").put());
        assertThat(route(null)).containsExactly("0=b:1", "0=p:1");

        apply(Rows.setting(ClusterSetting.STOCK_QUEUE_ORDER, true));

        assertThat(route(null)).containsExactly("0=p:1", "0=b:1");
        assertThat(views.view().describeRoute(ORDERS, null).queues())
                .extracting(queues -> queues.broker().value())
                .containsExactly("p", "b");
    }

    @Test
    void aWritableMasterInAnotherZoneDoesNotReplaceIt() {
        addOtherBroker();
        assertThat(permissionOfB("east")).isEqualTo(READ_WRITE);
        assertThat(route("east")).containsExactly("0=b:1");
        assertThat(route("west")).containsExactly("0=a:1");
        assertThat(route("north")).isEmpty();
    }

    @Test
    void aSilentMasterStaysBesideEveryKindOfSlave() {
        apply(SLAVE.put());
        assertThat(route(null)).containsExactly("0=b:1", "2=b:2");
        apply(SLAVE.acting(ActingMaster.ENABLED).put());
        assertThat(route(null)).containsExactly("0=b:1", "2=b:2");
        apply(silent(SLAVE.acting(ActingMaster.ENABLED)));
        assertThat(route(null)).containsExactly("0=b:1", "2=b:2");
    }

    @Test
    void itsOwnGroupIsToldOfASilentMasterSoThatNoSlaveBeginsToAct() {
        TopicName ofGroup = new TopicName("rmq_sys_SYNC_BROKER_MEMBER_b");
        apply(
                Rows.topic("b", ofGroup.value()),
                SLAVE.acting(ActingMaster.ENABLED).put());

        assertThat(views.view().memberGroup(B)).containsOnlyKeys(BrokerId.MASTER, new BrokerId(2));
        assertThat(text(views.view().route(ofGroup, true, null).orElseThrow())).contains("\"0\":\"b:1\"");
    }

    @Test
    void theTopicsOfASilentMasterAreListedUntilItIsRemoved() {
        assertThat(text(views.view().topicList())).contains("orders");
        assertThat(text(views.view().topicsOfCluster(new ClusterName("CL")))).contains("orders");
        assertThat(text(views.view().clusterInfo())).contains("b:1");
        assertThat(text(views.view().systemTopics(AddressView.REGISTERED))).contains("b:1");

        apply(Rows.replicaGone("b", 0));
        assertThat(text(views.view().topicList())).doesNotContain("orders");
        assertThat(text(views.view().clusterInfo())).doesNotContain("b:1");
    }

    @ParameterizedTest
    @CsvSource({"1, false, true", "1, true, true", "2, false, false", "2, true, false"})
    void underFailoverItStaysOnlyIfItIsTheElectedMaster(long master, boolean held, boolean stays) {
        apply(election(master, held));
        assertThat(views.view().hasRoute(ORDERS)).isEqualTo(stays);
    }

    @Test
    void aSuccessorThatHangsBeforeItRegistersItsRoleIsShownInItsPlace() {
        apply(silent(SLAVE), election(2, false));
        assertThat(route(null)).containsExactly("0=b:2");
    }

    @Test
    void aSilentMasterLeavesTheRouteWhenASlaveHasALaterStateVersion() {
        apply(SLAVE.put());
        assertThat(route(null)).contains("0=b:1");
        apply(SLAVE.put(new DataVersion(1, 1, 0)));
        assertThat(route(null)).containsExactly("2=b:2");
    }

    private int permissionOfB(String zone) {
        return views.view().describeRoute(ORDERS, zone).queues().stream()
                .filter(queues -> queues.broker().equals(B))
                .findFirst()
                .orElseThrow()
                .permission()
                .bits();
    }

    private List<TopicName> closedTopics() {
        return views.view().topicsClosedByFence(views.view().group(B)).toList();
    }

    private void addOtherBroker() {
        apply(Rows.group("a"), Rows.topic("a", "orders"), OTHER.put());
    }

    private static RouteChange silent(Rows.ReplicaSketch replica) {
        ReplicaRecord.Fence fence = new ReplicaRecord.Fence(new LogIndex(1), 7, FenceCause.MERELY_SILENT);
        return new RouteChange.ReplicaPut(
                ((RouteChange.ReplicaPut) replica.put()).replica().withFence(fence));
    }

    private static RouteChange election(long master, boolean held) {
        return new RouteChange.FailoverGroupPut(FailoverGroup.absent(B)
                .withAddress(1, new BrokerAddress("b:1"))
                .withAddress(2, new BrokerAddress("b:2"))
                .with(new FailoverGroup.Roles(master, 1, new TreeSet<>(Set.of(master)), 1))
                .with(new FailoverGroup.Status(held, false, "", 0)));
    }

    /** Also checks that no cached body outlives the changes, and that watchers learn of a changed route. */
    private void apply(RouteChange... changes) {
        RouteView before = views.view();
        String tag = before.routeTag(ORDERS);
        views.publish(Rows.at(before.at().index().value() + 1), List.of(changes));
        RouteView after = views.view();
        assertThat(after.routeTag(ORDERS)).isEqualTo(Rows.rebuilt(after).routeTag(ORDERS));
        if (!after.routeTag(ORDERS).equals(tag)) {
            assertThat(TouchedTopics.between(before, List.of(changes), after)).contains(ORDERS);
        }
    }

    private List<String> route(String zone) {
        TopicRoute route = views.view().describeRoute(ORDERS, zone);
        assertThat(views.view().route(ORDERS, true, zone)).contains(RouteBody.encode(route, BodyDialect.STANDARD));
        return route.groups().stream()
                .flatMap(group -> group.addresses().entrySet().stream())
                .map(replica ->
                        replica.getKey().value() + "=" + replica.getValue().value())
                .toList();
    }

    private static String text(EncodedBody body) {
        return new String(body.toByteArray(), StandardCharsets.UTF_8);
    }
}
