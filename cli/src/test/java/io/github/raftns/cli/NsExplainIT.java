package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.rpc.codec.MessageJson;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.RouteEntry;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsExplainIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void theLeaderExplainsTheRouteAndEachFinding() {
        long time = System.currentTimeMillis() - Duration.ofHours(3).toMillis();
        cluster.node(1).explain = request -> TopicExplanation.newBuilder()
                .setFromLeader(true)
                .setReadable(true)
                .setSummary("Nobody can send to " + request.getTopic() + " in " + request.getZone() + ".")
                .addRoute(RouteEntry.newBuilder()
                        .setBroker("b")
                        .setCluster("CL")
                        .setPermission(4)
                        .setReadQueues(8))
                .addFindings(Finding.newBuilder()
                        .setCause("drained")
                        .setBroker("b")
                        .setTimeMillis(time)
                        .setRequester("127.0.0.1:5")
                        .setDetail("It is drained.")
                        .setAdvice("Undrain it."))
                .addFindings(Finding.newBuilder().setCause("no-master").setDetail("It has no master."))
                .addNearNames("T1")
                .addNearNames("T2")
                .build();

        Ns ns = Ns.ask(List.of(cluster.node(3)), "explain", "T", "--zone", "z");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).isEmpty();
        assertThat(ns.lines())
                .containsExactly(
                        "Nobody can send to T in z.",
                        "",
                        "BROKER  CLUSTER  MASTER  PERM  READ  WRITE",
                        "b       CL       -       r-    8     0",
                        "",
                        "drained: b",
                        "  what:   It is drained.",
                        "  when:   " + Ages.localTime(time) + " (3 h ago)",
                        "  by:     127.0.0.1:5",
                        "  advice: Undrain it.",
                        "",
                        "no-master",
                        "  what:   It has no master.",
                        "",
                        "Topics with a similar name: T1, T2");
    }

    @Test
    void withoutALeaderAnotherNodeExplainsAndANoteSaysWhatItCannotKnow() {
        TopicExplanation usable = TopicExplanation.newBuilder()
                .setReadable(true)
                .setWritable(true)
                .build();
        cluster.node(1).close();
        cluster.node(2).explain = request -> usable;

        Ns ns = Ns.ask(cluster.all(), "explain", "T", "--json");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).containsExactly(MessageJson.text(usable));
        assertThat(ns.err()).contains(cluster.node(2).address(), "known only to a leader");
    }
}
