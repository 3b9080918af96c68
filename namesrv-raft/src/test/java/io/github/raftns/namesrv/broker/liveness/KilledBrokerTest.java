package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when a refused probe ends the grace of a broker that has closed its channels. */
class KilledBrokerTest {
    private static final BrokerKey A = LivenessWorld.of("a").identity().key();

    private LivenessWorld world = new LivenessWorld();

    @Test
    void itIsRemovedAtTheRefusal() {
        LivenessWorld.Channel channel = world.connect("a", world.proven("a"));
        world.behaves("a", ProbeResult.REFUSED);

        channel.close();
        world.pass(100);

        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.livenessCommands()).hasSize(1);
    }

    @Test
    void aProbeThatIsInFlightAtTheCloseDoesNotDelayTheNextOne() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.connect("a", epoch).close();
        world.pass(50);
        LivenessWorld.Channel second = world.connect("a", epoch);
        world.pass(50);
        second.close();

        world.addresses.refusesNow(LivenessWorld.of("a").identity().address());
        world.pass(100);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aCloseThatAFollowerReportsDoesAsWell() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.REFUSED);

        reportClose(epoch);
        world.pass(100);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aChannelAtAnotherMemberKeepsIt() {
        LivenessWorld.Channel channel = world.connect("a", world.proven("a"));
        world.membersReply(1, false, -1);
        world.behaves("a", ProbeResult.REFUSED);

        channel.close();
        world.passAnswering(5_000);

        assertThat(world.forwarder.inquired()).isNotEmpty();
        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aMemberThatReadsTheCloseLateOnlyDelaysIt() {
        Epoch epoch = world.proven("a");
        world.membersReply(1, false, -1);
        world.behaves("a", ProbeResult.REFUSED);
        reportClose(epoch);
        world.passAnswering(300);

        world.membersReply(0, false, -1);
        world.passAnswering(1_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aGraceThatTheOperatorHasSetIsKept() {
        world = new LivenessWorld(LivenessLimits.DEFAULT.withWholeGrace());
        LivenessWorld.Channel channel = world.connect("a", world.proven("a"));
        world.behaves("a", ProbeResult.REFUSED);

        channel.close();

        assertRemovedAfterTheGrace();
    }

    @Test
    void aFirewallThatHasAlwaysRefusedLeavesTheGrace() {
        world.behaves("a", ProbeResult.REFUSED);
        LivenessWorld.Channel channel = world.connect("a", world.registered("a"));
        world.pass(1_000);

        channel.close();

        assertRemovedAfterTheGrace();
    }

    @Test
    void anAddressThatAnsweredOnlyBeforeTheRestartOfTheNodeLeavesTheGrace() {
        world.proven("a");
        world = new LivenessWorld(LivenessLimits.DEFAULT, world.paths);
        world.behaves("a", ProbeResult.REFUSED);
        LivenessWorld.Channel channel = world.connect("a", world.registered("a"));
        assertThat(world.proven.of(A)).isPresent();

        channel.close();

        assertRemovedAfterTheGrace();
    }

    @Test
    void anAddressThatHasVanishedLeavesTheGrace() {
        LivenessWorld.Channel channel = world.connect("a", world.proven("a"));
        world.behaves("a", ProbeResult.UNREACHABLE);

        channel.close();

        assertRemovedAfterTheGrace();
    }

    @ParameterizedTest
    @EnumSource(names = {"IGNORED", "UNCOUNTED"})
    void aCloseThatDoesNotCountRemovesNobodyBeforeAFence(CloseKind kind) {
        LivenessWorld.Channel channel = world.connect("a", world.proven("a"));
        world.behaves("a", ProbeResult.REFUSED);

        world.service.closed(channel.id, kind);
        world.pass(8_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    private void reportClose(Epoch epoch) {
        world.service.handleReport(
                LivenessSamples.report(Nodes.N2.id(), List.of(), List.of(LivenessSamples.disconnect(A, epoch, 5, 0))));
    }

    private void assertRemovedAfterTheGrace() {
        world.pass(1_900);
        assertThat(world.isRegistered("a")).isTrue();
        world.pass(2_000);
        assertThat(world.isRegistered("a")).isFalse();
    }
}
