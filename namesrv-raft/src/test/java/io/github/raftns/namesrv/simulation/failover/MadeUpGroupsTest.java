package io.github.raftns.namesrv.simulation.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks what a node remembers after a flood of heartbeats of groups that do not exist. */
class MadeUpGroupsTest {
    private final FailoverWorld world = new FailoverWorld(new Random(1));

    @Test
    void theyTakeBoundedMemoryAndPushOutNeitherReplicasNorRegisteredBrokers() {
        FailoverGroup stored = FailoverGroup.absent(new BrokerName("stored"))
                .in(new ClusterName("c1"))
                .withAddress(1, new BrokerAddress("stored:1"));
        world.log.append(new ChangeFailoverGroup(stored.nextRevision(), EventKind.REPLICAS_CHANGED, world.log.term()));
        world.log.append(new RegisterBroker(
                Brokers.broker("registered").at("registered:1").registration(), null, true, 0));
        FailoverCall.Builder real = FailoverCall.newBuilder();
        FailoverCall.Builder madeUp = FailoverCall.newBuilder();

        sendHeartbeats("stored", 1, real);
        sendHeartbeats("registered", 1, real);
        for (int group = 0; group < 1_024; group++) {
            sendHeartbeats(group + "x".repeat(500), 8, madeUp);
        }
        sendHeartbeats("new", 1, real);

        assertThat(answer(madeUp).getHeardCount()).isLessThan(2_500);
        assertThat(answer(madeUp).getSendersCount()).isLessThan(2_500);
        assertThat(answer(real).getHeardCount()).isEqualTo(3);
        assertThat(answer(real).getSendersCount()).isEqualTo(3);
    }

    private void sendHeartbeats(String name, int replicas, FailoverCall.Builder query) {
        query.addNames(name);
        for (int id = 1; id <= replicas; id++) {
            FailoverHeartbeat heartbeat = FailoverHeartbeat.newBuilder()
                    .setBroker(name)
                    .setCluster("c1")
                    .setId(id)
                    .setAddress(name + ":" + id)
                    .build();
            query.addAddresses(heartbeat.getAddress());
            world.node(0).heartbeat(heartbeat, 1);
        }
    }

    private FailoverAnswer answer(FailoverCall.Builder query) {
        return world.node(0).answer(query.build()).toCompletableFuture().join();
    }
}
