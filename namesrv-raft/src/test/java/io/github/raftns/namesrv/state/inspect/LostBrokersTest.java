package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.ClusterName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LostBrokersTest {
    private static final Brokers MASTER = Brokers.broker("a").with("T", "U");
    private static final Brokers SLAVE =
            Brokers.broker("a", 1).at("127.255.255.255:2").with("T", "U");
    private static final String NEW_ADDRESS = "127.255.255.255:3";

    private final InspectedNode cluster = new InspectedNode(50_000);
    private long nowMillis = InspectedNode.LEADER.timeMillis();
    private final LostBrokers lost = new LostBrokers(cluster.node.log::events, () -> nowMillis);

    @BeforeEach
    void loseTheMaster() {
        cluster.useFeatureLevel(Membership.LOST_TOPICS_FEATURE_LEVEL);
        cluster.register(MASTER);
        cluster.register(SLAVE);
        cluster.expire(MASTER);
    }

    @Test
    void aBrokerIsLostForADay() {
        assertThat(addresses()).containsExactly(MASTER.address());
        assertThat(view().groups().get(0).lacksMaster()).isTrue();

        nowMillis += LostBrokers.REPORTED_FOR.toMillis() + 1;
        assertThat(addresses()).isEmpty();
    }

    @Test
    void aLostBrokerKeepsItsClusterAfterItsNameHasLeft() {
        cluster.expire(SLAVE);

        assertThat(lost.of(view()))
                .hasSize(2)
                .allMatch(left -> left.mayBeOf(MASTER.identity().cluster(), view()))
                .noneMatch(left -> left.mayBeOf(new ClusterName("another"), view()));
    }

    @Test
    void aLostBrokerMayReturnAtAnotherAddress() {
        cluster.register(MASTER.at(NEW_ADDRESS));

        assertThat(addresses()).isEmpty();
        assertThat(view().groups().get(0).lacksMaster()).isFalse();
    }

    @Test
    void theRestartOfItsSlaveIsNeitherALossNorItsReturn() {
        cluster.unregister(SLAVE);
        assertThat(addresses()).containsExactly(MASTER.address());

        cluster.register(SLAVE.at(NEW_ADDRESS));
        assertThat(addresses()).containsExactly(MASTER.address());
    }

    @Test
    void afterAPromotionItIsLostUntilItReturnsAsASlave() {
        cluster.register(MASTER.at(SLAVE.address()));
        assertThat(addresses()).containsExactly(MASTER.address());

        cluster.register(SLAVE.at(NEW_ADDRESS));
        assertThat(addresses()).isEmpty();
    }

    @Test
    void aWipeGetsOldButADrainIsPlanned() {
        long later = cluster.node.time.millis() + Duration.ofMinutes(61).toMillis();
        cluster.wipe("a");
        assertThat(view().groups().get(0).hasOldWipe(cluster.node.time.millis()))
                .isFalse();
        assertThat(view().groups().get(0).hasOldWipe(later)).isTrue();

        cluster.drain("a", true);
        assertThat(view().groups().get(0).hasOldWipe(later)).isFalse();
        assertThat(addresses()).isEmpty();
    }

    private RouteView view() {
        return cluster.node.log.views().view();
    }

    private List<String> addresses() {
        return lost.of(view()).stream()
                .map(left -> left.replica().address().value())
                .toList();
    }

    @Test
    void aRetiredNameIsNotLostAfterItsDrainHasEnded() {
        cluster.drain("a", true);
        cluster.expire(SLAVE);
        cluster.drain("a", false);

        assertThat(addresses()).isEmpty();
    }
}
