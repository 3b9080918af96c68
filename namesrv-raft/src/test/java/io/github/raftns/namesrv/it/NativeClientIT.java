package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.ClusterView;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.model.TopicName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the native client against three real nodes. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NativeClientIT {
    @AutoClose
    private Cluster cluster;

    private NameServerClient client;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of());
    }

    @BeforeEach
    void connect() {
        // a loaded machine may take longer than the default for an election
        client = NameServerClient.start(ClientOptions.of(cluster.addresses()).withTimeout(Duration.ofSeconds(20)));
    }

    @AfterEach
    void verify() {
        client.close();
        cluster.healAndVerify();
    }

    @Test
    void everyQuestionHasItsAnswer() throws IOException {
        assertThat(cluster.broker("broker-n")
                        .withTopics("Native", "Second")
                        .register(1)
                        .code())
                .isZero();

        Answer<Optional<Route>> route = client.with(Freshness.linearizable()).lookup("Native");
        assertThat(route.value().orElseThrow().groups())
                .singleElement()
                .satisfies(group -> assertThat(group.name().value()).isEqualTo("broker-n"));
        assertThat(client.lookup("Native").value().orElseThrow())
                .as("not changed, so not sent again")
                .isSameAs(route.value().orElseThrow());
        assertThat(client.lookup("NoSuchTopic").value()).isEmpty();
        assertThat(client.lookup(List.of("Native", "Second", "NoSuchTopic")).value())
                .containsOnlyKeys("Native", "Second");
        assertThat(client.topics().value()).contains(new TopicName("Native"), new TopicName("Second"));
        assertThat(client.clusterInfo().value().groups().keySet())
                .anySatisfy(name -> assertThat(name.value()).isEqualTo("broker-n"));

        assertThat(client.wipeWritePermission("broker-n").value()).isEqualTo(2);
        assertThat(client.lookup("Native")
                        .value()
                        .orElseThrow()
                        .queues()
                        .get(0)
                        .permission()
                        .isWritable())
                .isFalse();
        assertThat(client.addWritePermission("broker-n").value()).isEqualTo(2);
        client.deleteTopic("Second");
        assertThat(client.lookup("Second").value()).isEmpty();
        client.putTopic("Third", client.lookup("Native").value().orElseThrow().queues());
        assertThat(client.lookup("Third").value()).isPresent();
    }

    @Test
    void aReadAtTheIndexOfAnotherClientsWriteSeesThatWrite() {
        try (NameServerClient other = NameServerClient.connect(cluster.addresses())) {
            for (int i = 0; i < 30; i++) {
                Stamp written = client.putKv("native", "key", "v" + i);
                assertThat(other.with(Freshness.atLeast(written.index()))
                                .kv("native", "key")
                                .value())
                        .contains("v" + i);
                assertThat(client.kv("native", "key").value()).contains("v" + i);
            }
        }
        assertThat(client.kv("native").value()).containsEntry("key", "v29");
        client.deleteKv("native", "key");
        assertThat(client.kv("native", "key").value()).isEmpty();
        assertThat(client.kv("no-such-namespace").value()).isEmpty();
    }

    @Test
    void theClusterViewShowsTheMembersTheLeaderAndTheirLag() {
        client.putKv("native", "view", "1");
        Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
            ClusterView view = client.cluster();
            assertThat(view.members()).hasSize(3);
            assertThat(view.leader().orElseThrow().id()).isEqualTo(Integer.toString(cluster.leader()));
            assertThat(view.nodes()).hasSize(3).allSatisfy(node -> {
                assertThat(node.health()).isEqualTo(NodeHealth.HEALTHY);
                assertThat(view.lag(node)).isLessThan(10);
            });
        });
    }

    /** Every change is tried as often as it takes, and each value is written once. */
    @Test
    void readsGoOnAndChangesAreMadeOnceWhileLeadersDie() throws Exception {
        assertThat(cluster.broker("broker-k").withTopics("Killed").register(1).code())
                .isZero();
        client.with(Freshness.linearizable()).lookup("Killed");
        AtomicBoolean running = new AtomicBoolean(true);
        AtomicInteger lookups = new AtomicInteger();
        ConcurrentLinkedQueue<String> written = new ConcurrentLinkedQueue<>();

        Future<String> reader = cluster.later(() -> {
            while (running.get()) {
                Answer<Optional<Route>> answer = client.lookup("Killed");
                if (answer.value().isEmpty() || answer.isKept()) {
                    return "lookup " + lookups + " got " + answer;
                }
                lookups.incrementAndGet();
            }
            return "";
        });
        Future<String> writer = cluster.later(() -> {
            for (int i = 0; running.get(); i++) {
                try {
                    client.putKv("killed", "k" + i, "v" + i);
                    written.add("k" + i);
                } catch (NameServerException failure) {
                    return "write " + i + ": " + failure.getMessage();
                }
            }
            return "";
        });
        for (int round = 0; round < 2; round++) {
            int before = written.size();
            int leader = cluster.leader();
            cluster.kill(leader);
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> written.size() > before + 20);
            cluster.start(leader);
            cluster.awaitServing(leader);
        }
        running.set(false);

        assertThat(reader.get()).isEmpty();
        assertThat(writer.get()).isEmpty();
        assertThat(lookups.get()).isGreaterThan(100);
        assertThat(client.with(Freshness.linearizable()).kv("killed").value().keySet())
                .containsAll(written);
    }
}
