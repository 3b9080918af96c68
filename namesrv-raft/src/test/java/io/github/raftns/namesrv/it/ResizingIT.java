package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a cluster grows from one node to five and shrinks again while a native client writes. */
@Timeout(240)
class ResizingIT {
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private volatile boolean writing = true;

    @Test
    void oneNodeBecomesThreeAndFiveAndOneAgainWithoutLosingAWrite(@TempDir Path directory) throws Exception {
        try (Cluster cluster = Cluster.start(directory, 1, Map.of());
                NameServerClient client = NameServerClient.start(
                        ClientOptions.of(cluster.addresses()).withTimeout(Cluster.WAIT_LIMIT))) {
            Operator operator = new Operator(cluster);
            Future<?> writer = cluster.later(() -> write(client));
            for (int tolerated = 1; tolerated <= 2; tolerated++) {
                operator.add();
                operator.add();
                cluster.numbers().forEach(cluster::awaitReady);
                assertThatAllVoteAndWritesGoOn(operator, writer);
                assertThat(operator.members().getFailuresTolerated()).isEqualTo(tolerated);
            }

            // The first node to go is the only one whose address the client was given.
            operator.remove(1);
            while (cluster.numbers().size() > 1) {
                assertThatAllVoteAndWritesGoOn(operator, writer);
                operator.remove(
                        cluster.numbers().size() % 2 == 0
                                ? cluster.leader()
                                : cluster.followers().get(0));
            }
            assertThatAllVoteAndWritesGoOn(operator, writer);
            assertThat(operator.fail("member", "remove", Integer.toString(cluster.leader())))
                    .contains("the only voter");

            writing = false;
            writer.get();
            assertThat(client.with(Freshness.linearizable())
                            .kv("resizing")
                            .value()
                            .keySet())
                    .containsExactlyInAnyOrderElementsOf(acknowledged);
            cluster.healAndVerify();
        }
    }

    private int write(NameServerClient client) {
        while (writing) {
            String key = "item-" + acknowledged.size();
            client.putKv("resizing", key, "value");
            acknowledged.add(key);
        }
        return acknowledged.size();
    }

    private void assertThatAllVoteAndWritesGoOn(Operator operator, Future<?> writer) throws Exception {
        int before = acknowledged.size();
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> writer.isDone() || acknowledged.size() > before + 5);
        if (writer.isDone()) {
            writer.get(); // throws what ended it
        }
        operator.assertAllVote();
    }
}
