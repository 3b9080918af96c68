package io.github.raftns.e2e.sidebyside;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.proxy.NameServerProxy;
import io.github.raftns.namesrv.it.Cluster;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node and {@code ns proxy} give the same reply to clients of every release, in both header formats. */
@Tag(Group.COMPAT)
@Timeout(600)
class ThroughTheProxyE2E {
    /** The proxy asks any node, and the others hear of a broker a moment after the one it speaks with. */
    private static final Duration REPLICATION_MAX = Duration.ofSeconds(10);

    private static final Set<Integer> OF_BROKERS =
            Set.of(Codes.REGISTER_BROKER, Codes.UNREGISTER_BROKER, Codes.QUERY_VERSION, Codes.HEARTBEAT);
    /** Its answer is the configuration of one node, whichever the proxy asks. */
    private static final int OF_ONE_NODE = Codes.READ_CONFIG;

    /** The last that reads legacy JSON alone, and the newest. */
    private static final Set<ClientVersion> VERSIONS = Set.of(ClientVersion.V4_9_3, ClientVersion.V5_5_0);

    private static final int SHOWN = 20;

    @TempDir
    Path scratch;

    @SuppressWarnings("try") // a connection closed early: the next question opens another
    @Test
    void theCorpusGetsTheSameRepliesAsFromANode() throws Exception {
        try (Cluster cluster = Cluster.start(scratch, SideBySide.SETTINGS);
                NameServerClient client = NameServerClient.start(ClientOptions.of(cluster.numbers().stream()
                                .map(node -> cluster.member(node).remoting().toString())
                                .collect(Collectors.joining(";")))
                        .withTimeout(Duration.ofSeconds(10)));
                NameServerProxy proxy =
                        client.serveStockClients(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                Target node = new Target(cluster.member(1).remoting());
                Target proxied = new Target(new HostPort("127.0.0.1", proxy.port()))) {
            List<String> differences = new ArrayList<>();
            int compared = 0;
            for (Section section : sections()) {
                for (Ask ask : section.asks()) {
                    Answer direct = node.ask(ask);
                    if (!OF_BROKERS.contains(ask.code()) && ask.code() != OF_ONE_NODE) {
                        compared++;
                        if (!isAnswered(proxied, ask, direct)) {
                            differences.add(
                                    section + ", " + ask + "\n  node  " + direct + "\n  proxy " + proxied.ask(ask));
                        }
                    }
                }
                section.after().forEach(node::ask);
                node.close();
            }
            assertThat(differences.stream().limit(SHOWN)).isEmpty();
            assertThat(compared).isGreaterThan(1_000);
        }
    }

    /** Every request here may be made twice. */
    private static boolean isAnswered(Target proxied, Ask ask, Answer expected) {
        try {
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(5))
                    .atMost(REPLICATION_MAX)
                    .until(() -> proxied.ask(ask).equals(expected));
            return true;
        } catch (ConditionTimeoutException different) {
            return false;
        }
    }

    private static List<Section> sections() {
        return Corpus.sections().stream()
                .filter(section -> VERSIONS.contains(section.asks().get(0).version()))
                .toList();
    }

    @Test
    void theCorpusAsksInBothForms() {
        assertThat(sections().stream()
                        .flatMap(section -> section.asks().stream())
                        .map(Ask::form)
                        .distinct())
                .containsExactlyInAnyOrder(HeaderForm.values());
    }
}
