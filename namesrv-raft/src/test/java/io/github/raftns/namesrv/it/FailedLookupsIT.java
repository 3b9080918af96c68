package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what {@code ns} and the console say about the lookups that have failed at real nodes. */
@Timeout(120)
class FailedLookupsIT {
    @TempDir
    Path directory;

    @AutoClose
    private Cluster cluster;

    @Test
    void theLookupsAtAllNodesAddUpAndOnlyTheTokenShowsTheCallers() throws Exception {
        cluster = Cluster.start(directory, Map.of());
        assertThat(cluster.broker("b").withTopics("orders").register(1).code()).isZero();
        for (int node : cluster.numbers()) {
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.knows(node, "orders"));
            lookUp("127.0.1." + node, cluster.member(node).remoting(), "prod%orders");
        }
        lookUp("127.0.1.1", cluster.member(1).remoting(), "line\nbreak");
        Operator operator = new Operator(cluster);

        assertThat(operator.run("lookups"))
                .containsPattern("prod%orders +orders +3 .* 1,2,3 +127.0.1.1,127.0.1.2,127.0.1.3\nline\\\\u000abreak");
        assertThat(operator.run("lookups", "--search", "127.0.1.2", "--json"))
                .contains("prod%orders")
                .doesNotContain("break");
        assertThat(operator.run("explain", "orders")).contains("failed for prod%orders; to see who, run: ns lookups");
        assertThat(operator.run("clients")).contains("failed for prod%orders, line");

        String anonymous = "--token-file=" + Files.writeString(directory.resolve("token"), "wrong");
        assertThat(operator.run("lookups", anonymous))
                .contains("prod%orders", "hidden")
                .doesNotContain("127.0.1.");
        assertThat(operator.run("lookups", "--search", "127.0.1.2", anonymous)).doesNotContain("prod%orders");
        assertThat(cluster.page(2, "/api/lookups?limit=1").replace('"', '\''))
                .contains("'likelyTopic':'orders','lookups':3", "'callers':['hidden']", "'more':true");

        cluster.kill(3);
        assertThat(operator.fail("lookups")).contains("prod%orders", "the lookups at node 3");
        assertThat(cluster.page(1, "/api/lookups")).contains("\"missing\":[{\"nodeId\":\"3\"");
    }

    @Test
    void aLookupAtTheOuterPortIsListedAtTheMainPort() throws Exception {
        HostPort outer = new HostPort("127.0.0.1", FreePorts.one());
        cluster = Cluster.start(directory, 1, Map.of("raft.outerPort", Integer.toString(outer.port())));
        assertThat(new Operator(cluster).run("lookups")).contains("No lookup has failed");

        lookUp("127.0.1.9", outer, "orders");

        assertThat(new Operator(cluster).run("lookups")).containsPattern("orders .* 127.0.1.9");
    }

    private static void lookUp(String from, HostPort port, String topic) throws IOException {
        try (RawConnection connection = new RawConnection(from, port, HeaderForm.JSON)) {
            assertThat(connection
                            .add(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, new TreeMap<>(Map.of("topic", topic))))
                            .send())
                    .isPresent();
        }
    }
}
