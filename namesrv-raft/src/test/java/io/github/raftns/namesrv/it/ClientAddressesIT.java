package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the address list that clients poll while one node after another fails. */
@Timeout(180)
class ClientAddressesIT {
    @Test
    @Tag(Group.SLOW)
    void everyNodeNamesThoseThatAreWell(@TempDir Path directory) {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            awaitLists(cluster, cluster.numbers(), cluster.numbers());

            int cutOff = cluster.followers().get(0);
            cluster.isolate(cutOff); // from the other nodes; clients still reach it, its own list too
            awaitLists(cluster, cluster.numbers(), cluster.others(cutOff));
            cluster.heal();
            awaitLists(cluster, cluster.numbers(), cluster.numbers());

            int killed = cluster.leader();
            cluster.kill(killed);
            awaitLists(cluster, cluster.others(killed), cluster.others(killed));

            int last = cluster.leaderOtherThan(killed);
            int alsoKilled = cluster.others(killed).stream()
                    .filter(node -> node != last)
                    .findFirst()
                    .orElseThrow();
            cluster.kill(alsoKilled);
            awaitLists(cluster, List.of(last), cluster.numbers()); // it cannot tell who is cut off

            cluster.start(killed);
            cluster.start(alsoKilled);
            awaitLists(cluster, cluster.numbers(), cluster.numbers());
            cluster.healAndVerify();
        }
    }

    private static void awaitLists(Cluster cluster, List<Integer> readers, List<Integer> listed) {
        String expected = listed.stream()
                .map(node -> cluster.member(node).remoting().toString())
                .collect(Collectors.joining(";"));
        for (int reader : readers) {
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(cluster.page(reader, "/rocketmq/nsaddr"))
                            .as("list of node " + reader)
                            .isEqualTo(expected));
        }
    }
}
