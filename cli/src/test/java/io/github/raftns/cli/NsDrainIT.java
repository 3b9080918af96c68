package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.DrainReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NsDrainIT {
    private static final Response NO_LEADER =
            Response.error(ResponseCode.SYSTEM_BUSY, "no leader is known, nothing was changed");

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "drain | true | a b is drained (2 topics); to end the drain, run: ns undrain 'a b'",
                "drain | false | a b was already drained (2 topics); to end the drain, run: ns undrain 'a b'",
                "undrain | true | a b has its write permission back (2 topics)",
                "undrain | false | a b was neither drained nor wiped (2 topics)"
            })
    void theOutcomeIsOneLine(String command, boolean changed, String line) {
        cluster.node(1).drain = request -> DrainReply.newBuilder()
                .setKnown(request.getBroker().equals("a b") && request.getDrain() == command.equals("drain"))
                .setChanged(changed)
                .setTopics(2)
                .build();

        Ns ns = Ns.ask(cluster.all(), command, "a b");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).containsExactly(line);
    }

    @Test
    void aDrainWithoutALeaderHasChangedNothing() {
        cluster.all().forEach(node -> node.error = NO_LEADER);

        assertThat(Ns.ask(cluster.all(), "drain", "b").err())
                .containsOnlyOnce("nothing was changed")
                .endsWith("run: ns status\n")
                .doesNotContain("may still", "code 2");
    }

    @Test
    void aDrainThatTheLeaderRefusesIsNotUncertain() {
        Response refusal = Response.error(ResponseCode.SYSTEM_ERROR, "refused, the table is full");
        cluster.all().forEach(node -> node.error = refusal);

        assertThat(Ns.ask(cluster.all(), "drain", "b").err())
                .contains("the table is full")
                .doesNotContain("may still");
    }

    @Test
    void anUncertainDrainNamesTheNodeThatMayHaveTakenIt() {
        cluster.all().forEach(node -> node.error = NO_LEADER);
        cluster.node(1).error = Response.error(ResponseCode.SYSTEM_BUSY, "outcome unknown");

        assertThat(Ns.ask(cluster.all(), "drain", "b").err())
                .startsWith("ns: the request to " + cluster.node(1).address() + " may still take effect");
    }

    @Test
    void anUnknownNameGetsTheNearOnes() {
        cluster.node(1).drain = request ->
                DrainReply.newBuilder().addNearNames("b1").addNearNames("b2").build();

        Ns ns = Ns.ask(cluster.all(), "drain", "b", "--json");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out()).startsWith("{\"known\":false,");
        assertThat(ns.err().lines())
                .containsExactly("ns: there is no broker name 'b'; did you mean 'b1' or 'b2'?"
                        + " It may have left; to find out, run: ns events --broker b");
    }

    @Test
    void aTopicThatTheDrainDoesNotStopIsNamedWithTheCommand() {
        cluster.node(1).drain = request ->
                DrainReply.newBuilder().setKnown(true).addOrderTopics("Orders").build();

        assertThat(Ns.ask(cluster.all(), "drain", "b").err())
                .contains("producers of Orders still send to b", "ns kv put ORDER_TOPIC_CONFIG Orders");
    }
}
