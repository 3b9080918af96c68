package io.github.raftns.client.registration;

import static io.github.raftns.client.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.registration.RegistrationStatus.Phase;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.client.testing.SocketNode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** As a broker uses it, over real sockets. */
class RegisteredByTheClientIT {
    private static final BrokerProfile BROKER = BrokerProfile.of(new BrokerIdentity(
            new ClusterName("C"), new BrokerName("b"), BrokerId.MASTER, new BrokerAddress("127.0.0.1:10911")));

    @Test
    void closingTheClientUnregistersItsBrokers() {
        Registrar registrar = new Registrar();
        Queue<Phase> phases = new ConcurrentLinkedQueue<>();
        try (SocketNode node = new SocketNode("1")) {
            ScriptedNode.cluster(node.node);
            node.node.script = registrar::take;
            BrokerRegistration registration;
            try (NameServerClient client = NameServerClient.connect(node.node.address.toString())) {
                registration = client.register(BROKER, List.of(), status -> phases.add(status.phase()));
                await().until(() -> registration.status().phase() == Phase.REGISTERED);
                assertThatThrownBy(() -> client.register(BROKER, List.of(), status -> {}))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("b/0 is registered by this client already");
                assertThat(registrar.epoch).isOne();
                assertThatThrownBy(() -> registration.update(List.of(topic(-5, 6))))
                        .hasMessage("topic T has -5 queues to read and 4 to write, expected 0 or more");
                assertThatThrownBy(() -> registration.update(List.of(topic(4, 99))))
                        .hasMessageContaining("topic T has permission 99, expected");
            }
            assertThat(registrar.epoch).isZero();
            assertThat(registration.status().phase()).isEqualTo(Phase.LEFT);
            await().untilAsserted(() -> assertThat(phases).contains(Phase.LEFT));
        }
    }

    @Test
    void aBrokerMayBeRegisteredAgainAsSoonAsItHasLeft() {
        Registrar registrar = new Registrar();
        try (SocketNode node = new SocketNode("1")) {
            ScriptedNode.cluster(node.node);
            node.node.script = registrar::take;
            try (NameServerClient client = NameServerClient.connect(node.node.address.toString())) {
                for (int i = 0; i < 50; i++) {
                    BrokerRegistration registration = client.register(BROKER, List.of(), status -> {});
                    registration.close();
                    assertThat(registration.status().phase()).isEqualTo(Phase.LEFT);
                }
            }
        }
    }

    private static ReportedTopic topic(int readQueues, int permission) {
        return ReportedTopic.of(new TopicConfig(new TopicName("T"), readQueues, 4, new Permission(permission), 0));
    }
}
