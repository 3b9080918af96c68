package io.github.raftns.namesrv.simulation.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how soon a master that has ended is replaced, and that a live one is not taken for it. */
class EndedMasterTest extends GroupScenario {
    @BeforeEach
    void startPair() {
        start(BrokerSettings.defaults(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void oneThatNoNodeCanDialIsReplacedTwoHeartbeatGapsAfterItsClose(int gapSeconds) {
        startBehindFirewall(gapSeconds);

        master.kill();

        assertReplacedBetween(gapSeconds * 2_000L - 100, gapSeconds * 2_000L + 800);
    }

    @Test
    void oneThatClosesItsConnectionsToLaggingNodesGetsItsWholeTimeout() {
        startBehindFirewall(1);
        group.isIdle = true;
        world.passWithLag(1_000);

        disconnect(master);

        assertReplacedBetween(8_900, 11_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 8})
    void aLiveOneOutlastsTheReloadsOfAProxy(int gapSeconds) {
        startBehindFirewall(gapSeconds);

        for (int reload = 0; reload < 10; reload++) {
            group.brokers.forEach(ModelBroker::closeConnections);
            assertStaysFor(10_900);
        }
    }

    /** Only its own unregistration shows that a master shuts down. */
    @Test
    void aLiveOneThatTheNodesHaveRemovedOutlastsACloseOfItsControllerConnection() {
        startBehindFirewall(1);
        group.isIdle = true;
        group.registrationSeconds = Integer.MAX_VALUE;
        ReplicaRecord row = world.view().replica(new BrokerKey(group.name, BrokerId.MASTER));
        world.log.append(new ExpireBroker(row.key(), row.epoch(), world.log.term(), row.dataVersion()));
        world.pass(3_000);
        assertThat(group.routedMaster()).isEmpty();

        disconnect(master);
        world.pass(900);
        master.cutFrom.clear();

        assertStaysFor(10_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 3_000, 14_000})
    void aLiveOneOutlastsAnOutageOfAProxyAfterWhichItsSlaveConnectsFirst(int outageMillis) {
        startBehindFirewall(1);
        group.brokers.forEach(this::disconnect);
        world.pass(outageMillis);
        slave.cutFrom.clear();
        world.pass(4_000);
        master.cutFrom.clear();

        assertStaysFor(10_000);
    }

    @Test
    void oneThatAnswersProbesAfterItsCloseGetsItsTimeout() {
        group.isIdle = true;
        disconnect(master);

        assertReplacedBetween(8_900, 11_000);
    }

    @Test
    void aRequestForARoleDoesNotDeposeOneThatHasOnlyClosedItsConnection() {
        disconnect(master);
        world.pass(4_000);
        code(Kind.ASK_FOR_ELECTION, slave.id);

        assertStaysFor(1_000);
    }

    @Test
    void afterARestartOfTheNodesARefusalAtAStoredProvenAddressHalvesTheTimeout() {
        master.kill();
        world.restartNodes();

        assertReplacedBetween(4_900, 6_500);
    }

    @Test
    void heartbeatsThatComeSlightlyEarlyDoNotMakeThatWaitLonger() {
        slave.state = State.PAUSED;
        master.kill();
        world.restartNodes();

        for (int gap = 0; gap < 5; gap++) {
            slave.heartbeat();
            assertStaysFor(990);
        }
        slave.heartbeat();

        assertReplacedBetween(0, 500);
    }

    @Test
    void aLiveOneOutlastsARestartOfTheNodesBehindANewFirewallThatRefuses() {
        master.behindFirewall = true;
        disconnect(master);
        world.restartNodes();
        assertStaysFor(4_000);
        master.cutFrom.clear();
        world.pass(2_000);

        master.closeConnections();

        assertStaysFor(30_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLiveOneOutlastsACutOfAlmostItsTimeoutAfterWhichItsSlaveIsHeardFirst(boolean closes) {
        startBehindFirewall(1);
        if (closes) {
            group.brokers.forEach(ModelBroker::closeConnections);
        }
        group.brokers.forEach(broker -> broker.cutFrom.addAll(List.of(0, 1, 2)));
        world.pass(8_000);
        slave.cutFrom.clear();
        world.pass(4_000);
        master.cutFrom.clear();

        assertStaysFor(10_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherAnUnansweredDialThereNorARefusalElsewhereDoes(boolean proven) {
        if (!proven) {
            world.forgetProvenAddresses();
        }
        world.dialsAreDropped = proven;
        master.kill();
        world.restartNodes();

        assertReplacedBetween(9_900, 12_500);
    }

    @Test
    void oneThatShutsDownIsReplacedBeforeItsProcessEnds() {
        master.beginShutdown();
        world.pass(2_500);

        assertServes(slave);
    }

    @Test
    void itIsLeftToReplicateToASlaveThatIsBehind() {
        slave.copiesNothing = true;
        world.pass(3_000);
        master.beginShutdown();
        assertStaysFor(5_000);

        slave.copiesNothing = false;

        assertReplacedBetween(0, 2_500);
    }

    @Test
    void behindAFirewallItIsReplacedAtItsClose() {
        startBehindFirewall(1);
        master.beginShutdown();
        assertStaysFor(5_000);

        master.kill();

        assertReplacedBetween(0, 800);
    }

    private void startBehindFirewall(int gapSeconds) {
        start(BrokerSettings.defaults(2).withHeartbeatSeconds(gapSeconds));
        world.dialsAreDropped = true;
        world.restartNodes();
        world.pass(30_000);
    }

    private void disconnect(ModelBroker broker) {
        broker.closeConnections();
        broker.cutFrom.addAll(List.of(0, 1, 2));
    }
}
