package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InitialSettingsTest {
    private final InMemoryLog log = new InMemoryLog();
    private final LeadershipWatch leadership = new LeadershipWatch();
    private final ManualTime time = new ManualTime();
    private final List<String> warnings = new ArrayList<>();
    private boolean caughtUp;

    @Test
    void theLeadersFileSaysWhatANewClusterBeginsWith() {
        start(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true, ClusterSetting.ENABLE_TOPIC_LIST, true));
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        time.advance(Duration.ZERO);

        assertThat(log.entries())
                .containsExactly(initial(
                        Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true, ClusterSetting.ENABLE_TOPIC_LIST, true)));
        time.advance(Duration.ofMinutes(1));
        assertThat(log.entries()).hasSize(1);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aFileDoesNotChangeTheQueueOrderOfAnUpgradedCluster() {

        start(Map.of(ClusterSetting.STOCK_QUEUE_ORDER, true));

        leadership.publish(Nodes.leads(Nodes.N1, 1));
        time.advance(Duration.ofMinutes(1));

        assertThat(log.entries()).isEmpty();
        assertThat(warnings).singleElement().asString().contains("raft.stockQueueOrder=false, which the whole cluster");
    }

    @Test
    void aFileThatSaysNothingChangesNothing() {
        start(Map.of());
        caughtUp = true;
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        time.advance(Duration.ofMinutes(1));

        assertThat(log.entries()).isEmpty();
    }

    @Test
    void onlySettingsThatNobodyHasSetAreProposed() {
        log.append(set(ClusterSetting.ORDER_MESSAGE_ENABLE, true));
        start(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true, ClusterSetting.SUPPORT_ACTING_MASTER, true));
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        time.advance(Duration.ofSeconds(1));

        assertThat(log.entries()).last().isEqualTo(initial(Map.of(ClusterSetting.SUPPORT_ACTING_MASTER, true)));
        assertThat(log.entries()).hasSize(2);
    }

    @Test
    void theReplicatedValueAppliesAndTheOperatorIsToldOnceHowToChangeIt() {
        log.append(set(ClusterSetting.ORDER_MESSAGE_ENABLE, false));
        start(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true));
        caughtUp = true;
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        time.advance(Duration.ofMinutes(1));

        assertThat(log.entries()).hasSize(1);
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("orderMessageEnable=true in this node's configuration")
                .contains("orderMessageEnable=false, which the whole cluster has")
                .contains("ns config set orderMessageEnable true");
    }

    @Test
    void aFollowerProposesNothingAndComparesWithWhatTheLeaderSet() {
        start(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true));
        caughtUp = true;
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        time.advance(Duration.ofMinutes(1));
        assertThat(log.entries()).isEmpty();
        assertThat(warnings).isEmpty();

        log.append(set(ClusterSetting.ORDER_MESSAGE_ENABLE, false));
        time.advance(Duration.ofSeconds(1));
        assertThat(warnings).hasSize(1);
    }

    @Test
    void aStateThatHasNotCaughtUpIsNotCompared() {
        log.append(set(ClusterSetting.ORDER_MESSAGE_ENABLE, false));
        start(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true));
        time.advance(Duration.ofMinutes(1));
        assertThat(warnings).isEmpty();

        log.append(set(ClusterSetting.ORDER_MESSAGE_ENABLE, true));
        caughtUp = true;
        time.advance(Duration.ofMinutes(1));
        assertThat(warnings).isEmpty();
    }

    @Test
    void aProposalThatFailsIsMadeAgainAndNeverTwiceAtATime() {
        start(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true));
        log.answerNextWith(new Outcome.Overloaded("proposals"));
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        time.advance(Duration.ZERO);
        assertThat(log.entries()).isEmpty();

        log.pause();
        time.advance(Duration.ofSeconds(10));
        assertThat(log.waiting()).isEqualTo(1);

        log.resume();
        time.advance(Duration.ofSeconds(10));
        assertThat(log.entries()).containsExactly(initial(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, true)));
    }

    private void start(Map<ClusterSetting, Boolean> configured) {
        new InitialSettings(
                        new TreeMap<>(configured),
                        new InitialSettings.Ports(
                                log.views(), leadership, () -> caughtUp, log, () -> Origin.NONE, time, warnings::add))
                .start();
    }

    private static ChangeSettings initial(Map<ClusterSetting, Boolean> values) {
        return new ChangeSettings(new TreeMap<>(values), true);
    }

    private static ChangeSettings set(ClusterSetting setting, boolean on) {
        return new ChangeSettings(new TreeMap<>(Map.of(setting, on)), false);
    }
}
