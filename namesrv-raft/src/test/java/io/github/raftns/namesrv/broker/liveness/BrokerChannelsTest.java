package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokerChannelsTest {
    private static final BrokerIdentity IDENTITY = broker("a").identity();
    private static final BrokerKey A = IDENTITY.key();

    private final BrokerChannels channels = new BrokerChannels();

    @Test
    void whatHasGoneFromTheDirectoryIsForgottenWhileItsConnectionLives() {
        channels.opened(A, new Epoch(3), 1, LivenessWorld.UNUSABLE_CHANNEL);

        channels.keepOnly(Map.of(), new LogIndex(4));

        assertThat(channels.open(A, new Epoch(3))).isZero();
        assertThat(channels.closed(1)).isEmpty();
    }

    @Test
    void whatTheDirectoryDoesNotShowYetIsKept() {
        channels.opened(A, new Epoch(5), 1, LivenessWorld.UNUSABLE_CHANNEL);

        channels.keepOnly(Map.of(), new LogIndex(4));

        assertThat(channels.closed(1)).containsExactly(Map.entry(A, new Epoch(5)));
    }

    @Test
    void anOlderRegistrationGoesAndThePresentOneStays() {
        channels.opened(A, new Epoch(3), 1, LivenessWorld.UNUSABLE_CHANNEL);
        channels.opened(A, new Epoch(5), 2, LivenessWorld.UNUSABLE_CHANNEL);
        BrokerDirectory.Registered present = new BrokerDirectory.Registered(
                A, new Epoch(5), IDENTITY.address(), IDENTITY.cluster(), DataVersion.INITIAL, 0, false);

        channels.keepOnly(Map.of(A, present), new LogIndex(6));

        assertThat(channels.closed(1)).isEmpty();
        assertThat(channels.closed(2)).containsExactly(Map.entry(A, new Epoch(5)));
    }
}
