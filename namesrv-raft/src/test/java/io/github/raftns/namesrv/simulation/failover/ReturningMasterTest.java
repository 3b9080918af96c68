package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which replica wins when a master and its slave start again with equal logs, and the master comes first. */
class ReturningMasterTest extends GroupScenario {
    private static final int ROLE_REQUEST_MILLIS = 5_000;

    @BeforeEach
    void stopBothWithEqualLogs() {
        start(BrokerSettings.defaults(2));
        group.isIdle = true;
        world.pass(3_000);
        group.brokers.forEach(ModelBroker::kill);
        world.pass(1_000);
    }

    static IntStream gapsMillis() {
        return IntStream.rangeClosed(0, 10).map(seconds -> seconds * 1_000);
    }

    @ParameterizedTest
    @MethodSource("gapsMillis")
    void theMasterKeepsItsRoleAndItsOffsetsAndTopics(int gapMillis) {
        world.restartNodes();

        startMasterAndThenSlave(gapMillis);

        assertServes(master);
        assertThat(group.metadataMissingAt(List.of(master))).isZero();
    }

    @ParameterizedTest
    @MethodSource("gapsMillis")
    void itAlsoWinsAgainstABetterPriority(int gapMillis) {
        master.priority = 2;
        slave.priority = 1;

        startMasterAndThenSlave(gapMillis);

        assertServes(master);
    }

    @Test
    void itLosesToALongerLog() {
        master.loseLastMessages(1);

        startMasterAndThenSlave(3_000);

        assertServes(slave);
    }

    @Test
    void itWinsIfTheLeaderChangesBetweenItsRequests() {
        master.start();
        world.pass(2_000);
        world.lead(1);
        slave.start();
        world.pass(15_000);

        assertServes(master);
    }

    /** Without the master's advantage, the slave would win at its first request. */
    @ParameterizedTest
    @ValueSource(ints = {400, 1_000, 3_000, 4_900})
    void ifItHangsAfterAskingItsSlaveWinsAtItsSecondRequest(int gapMillis) {
        long askedMillis = world.millis();
        assertThat(askAfterRestart(master)).isEqualTo(ControllerCode.ELECT_MASTER_FAILED);
        world.pass(askedMillis + gapMillis - world.millis());

        assertThat(askAfterRestart(slave)).isEqualTo(ControllerCode.ELECT_MASTER_FAILED);
        world.pass(ROLE_REQUEST_MILLIS);
        slave.heartbeat();

        assertThat(code(Kind.ASK_FOR_ELECTION, slave.id)).isZero();
        assertThat(master()).isSameAs(slave);
    }

    @Test
    void ifItDiesAfterAskingItsSlaveWins() {
        master.start();
        world.pass(2_000);
        master.kill();
        slave.start();
        world.pass(12_000);

        assertServes(slave);
    }

    private void startMasterAndThenSlave(int gapMillis) {
        master.start();
        world.pass(gapMillis);
        slave.start();
        world.pass(20_000);
    }

    private int askAfterRestart(ModelBroker broker) {
        world.ask(request(Kind.REGISTER, broker.id).setAddress(broker.address));
        broker.heartbeat();
        return code(Kind.ASK_FOR_ELECTION, broker.id);
    }
}
