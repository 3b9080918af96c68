package io.github.raftns.client.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.HostPort;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A registration over the real calls of the client and three nodes, in time that the test moves. */
@SuppressWarnings("NonAtomicVolatileUpdate") // terms are written by this thread alone
class LongOutageTest {
    private final Scene scene = new Scene();
    private final Registrar registrar = new Registrar();
    private boolean dnsFails;

    private BrokerRegistration begin() {
        scene.nodes.forEach(node -> node.script = registrar::take);
        List<HostPort> addresses =
                scene.nodes.stream().map(node -> node.address).toList();
        AddressSource names = () -> dnsFails
                ? CompletableFuture.failedFuture(new UnknownHostException("ns.example"))
                : CompletableFuture.completedFuture(addresses);
        scene.start(names);
        return BrokerRegistration.begin(
                new BrokerRegistration.Ports(
                        scene.calls, scene.time, scene.time, scene.time, Runnable::run, Runnable::run),
                BrokerProfile.of(new BrokerIdentity(
                        new ClusterName("C"),
                        new BrokerName("b"),
                        BrokerId.MASTER,
                        new BrokerAddress("10.0.0.1:10911"))),
                List.of(),
                status -> {});
    }

    /** Every connection ends and no name can be resolved: the fault in which brokers went offline for good. */
    @Test
    void aMinuteWithoutDnsAndConnectionsCostsABeatOrTwo() {
        BrokerRegistration registration = begin();
        assertThat(registrar.epoch).isOne();
        dns(false);
        scene.time.advance(Duration.ofMinutes(1));
        assertThat(registration.status().problem()).isPresent();
        assertThat(registration.status().acknowledgedAgo().orElseThrow()).isGreaterThan(Duration.ofSeconds(50));

        dns(true);
        scene.time.advance(Duration.ofSeconds(10));
        assertThat(registration.status().problem()).isEmpty();
        assertThat(registration.status().acknowledgedAgo().orElseThrow()).isLessThan(Duration.ofSeconds(6));
        assertThat(registrar.epoch).as("registered once").isOne();
        assertThat(requests(RequestCode.REGISTER_BROKER)).isOne();
    }

    @Test
    void heartbeatsGoElsewhereWhenTheirNodeHangs() {
        BrokerRegistration registration = begin();
        for (ScriptedNode hung : scene.nodes) {
            hung.silent = true;
            ScriptedNode next = scene.others(hung).get(0);
            scene.nodes.forEach(node -> node.follow(next));
            scene.nodes.forEach(node -> node.term++);
            for (int second = 0; second < 20; second++) {
                scene.time.advance(Duration.ofSeconds(1));
                assertThat(registration.status().acknowledgedAgo().orElseThrow())
                        .as("since the last acknowledged heartbeat")
                        .isLessThan(Duration.ofSeconds(10));
            }
            hung.silent = false;
        }
        assertThat(registrar.epoch).isOne();
        assertThat(registration.leave(Duration.ofSeconds(5))).isCompletedWithValue(Farewell.HEARD);
    }

    private void dns(boolean works) {
        dnsFails = !works;
        for (ScriptedNode node : scene.nodes) {
            node.refusing = !works;
            scene.net.cut(node);
        }
    }

    private long requests(int code) {
        return scene.nodes.stream()
                .flatMap(node -> node.requests.stream())
                .filter(request -> request.code() == code)
                .count();
    }
}
