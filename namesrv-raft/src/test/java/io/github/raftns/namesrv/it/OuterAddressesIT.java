package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.namesrv.state.view.Configuration;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Manages outer addresses with {@code ns}, and reads them at both ports of real nodes. */
@Timeout(240)
class OuterAddressesIT {
    private static final String A = "a.example:10911";
    private static final String B = "b.example:10911";

    @TempDir
    private Path directory;

    @AutoClose
    private Cluster cluster;

    private Operator operator;
    private List<Integer> outerPorts;
    private Broker brokerA;

    private void start(int nodes) throws IOException {
        start(nodes, Map.of("raft.withoutQuorum", "follow-brokers", "raft.maxStaleness", "2s"));
    }

    private void start(int nodes, Map<String, String> settings) throws IOException {
        cluster = Cluster.prepare(directory, nodes, settings);
        outerPorts = FreePorts.take(nodes);
        for (int node : cluster.numbers()) {
            cluster.configure(node, "raft.outerPort", outerPorts.get(node - 1).toString());
            cluster.start(node);
        }
        cluster.stabilise();
        operator = new Operator(cluster);
        brokerA = register("a", A);
        register("b", B);
    }

    @Test
    void aMappingChangesTheOuterPortOfEveryNodeAndAlsoProvisionalRoutes() throws IOException {
        start(3);
        awaitOuterReplies(cluster.numbers(), inner -> inner);

        operator.run("address", "set", "a", A, "[::1]:30911");
        awaitOuterReplies(cluster.numbers(), inner -> inner.replace(A, "[::1]:30911"));
        assertThat(operator.run("route", "orders", "--outer", "--json").strip())
                .isEqualTo(body(outer(1), RequestCode.LOOKUP_ROUTE, "orders"));
        assertThat(operator.run("route", "orders", "--outer", "--all")).contains("[::1]:30911", B, "identical bytes");
        assertThat(operator.run("events")).contains("a@" + A);
        assertThat(body(outer(1), RequestCode.LOOKUP_ROUTE, Configuration.MEMBER_GROUP_TOPIC_PREFIX + "a"))
                .contains("[::1]:30911");

        operator.run("address", "remove", "a", A);
        operator.run("address", "set", "c", "c.example:10911", "mq.example:31911", "--force");
        cluster.stabilise();
        cluster.others(1).forEach(cluster::kill);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.status(1).getProvisionalRoutes());
        Broker late = cluster.broker("c").withTopics("orders");
        Cluster.await(Cluster.WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> late.register(1).isSuccess());
        assertThat(replies(outer(1))).contains("mq.example:31911");
        awaitOuterReplies(List.of(1), inner -> inner.replace("c.example:10911", "mq.example:31911"));
    }

    @Test
    void aBrokerAtAnothersFormerAddressGetsNoOuterAddressAndAWarning() throws IOException {
        start(1);
        assertThat(operator.run("status")).contains("OUTER").doesNotContain("outer address");
        operator.run("address", "set", "a", A, "mq.example:30911");

        brokerA.unregister(1);
        register("c", A);

        awaitOuterReplies(List.of(1), inner -> inner);
        String warning = "warning: c at " + A + " has no outer address";
        assertThat(operator.run("status")).contains(warning, "ns address set c " + A + " <HOST:PORT>");
        assertThat(operator.run("address", "list"))
                .contains(warning, "none: outer clients get " + A)
                .containsPattern("a +absent +" + A + " +mq.example:30911");
        assertThat(operator.run("address", "list", "--json"))
                .contains("{\"name\":\"c\",\"id\":0,\"registered\":\"" + A + "\",\"outer\":null}");
        assertThat(cluster.page(1, "/api/problems"))
                .contains("{\"kind\":\"no-outer-address\",\"name\":\"c\",\"address\":\"" + A);
    }

    @Test
    void wrongMappingsAreRefusedAndRawOnesAreIgnoredWithAWarning() throws IOException {
        start(1);
        assertThat(operator.fail("address", "set", "a", A, B))
                .contains("would dial " + B + " for b and " + B + " for a");
        operator.run("address", "set", "a", A, "mq.example:30911");

        assertThat(operator.fail("address", "set", "b", B, "MQ.example:30911"))
                .contains("is also the outer address of a", "ns address remove a " + A)
                .hasLineCount(1);
        assertThat(operator.fail("address", "set", "b", B, "mq.example:30909", "--force"))
                .contains("VIP channel");
        assertThat(operator.fail("address", "set", "x", B, "mq.example:1")).contains("no broker name 'x'", "--force");
        assertThat(operator.fail("address", "set", "b", A, "mq.example:1")).contains("only at " + B, "--force");
        assertThat(operator.fail("address", "remove", "b", B)).contains("has no outer address");
        assertThat(CommandLine.nsInThisJvm(operator.arguments("address", "set", "b", B, "mq.example")))
                .matches(result -> result.code() == 2 && result.output().contains("'mq.example' is malformed"));
        awaitOuterReplies(List.of(1), inner -> inner.replace(A, "mq.example:30911"));

        operator.run("kv", "put", "raftns-outer-addresses", "b@" + B, "mq.example:30911");
        operator.run("kv", "put", "raftns-outer-addresses", "odd key", "mq.example:1");
        awaitOuterReplies(List.of(1), inner -> inner);
        assertThat(List.of(operator.run("status"), operator.run("address", "list")))
                .allSatisfy(output -> assertThat(output)
                        .contains(
                                "'a@" + A + "' is ignored",
                                "'b@" + B + "' is ignored",
                                "ns kv delete raftns-outer-addresses 'odd key'"));
        assertThat(cluster.page(1, "/api/problems")).contains("{\"kind\":\"bad-outer-address\",\"name\":\"odd key\"");
    }

    @Test
    void anImportChecksTheWholeFileFirstAndASecondOneChangesNothing() throws IOException {
        start(1);
        operator.run("address", "set", "gone", "gone.example:1", "mq.example:2", "--force");
        String file = Files.writeString(
                        directory.resolve("addresses.txt"), "a " + A + " mq.example:1\nb " + B + " mq.example:2\n")
                .toString();

        assertThat(operator.fail("address", "import", file)).contains(file + ":2: mq.example:2 is also");
        assertThat(operator.fail("address", "import", file, "--prune", "--force"))
                .contains("give the clients a minute");
        operator.run("address", "set", "gone", "gone.example:1", "mq.example:9");
        assertThat(operator.run("address", "import", file, "--prune", "--dry-run"))
                .contains("would remove gone@", "would set b@");
        awaitOuterReplies(List.of(1), inner -> inner);

        operator.run("address", "import", file, "--prune");
        awaitOuterReplies(List.of(1), inner -> inner.replace(A, "mq.example:1").replace(B, "mq.example:2"));
        brokerA.unregister(1);
        assertThat(operator.run("address", "import", file, "--prune", "--json"))
                .contains(
                        "{\"dryRun\":false,\"changes\":[],\"warnings\":[\"" + file + ":1: there is no broker name 'a'");
    }

    @Test
    void anImportNamesEveryBadLineAndWithForceStillNamesWhatMatchesNoBroker() throws IOException {
        start(1);
        operator.run("address", "set", "a", A, "mq.example:1");
        Path file = directory.resolve("addresses.txt");
        String misspelt = "'a' " + A + " mq.example:5\n";

        Files.writeString(file, misspelt + "b " + B + "\nb " + B + " " + outer(1) + "\n");
        assertThat(operator.fail("address", "import", file.toString(), "--prune"))
                .containsSubsequence(
                        ":1: there is no broker name ''a''",
                        ":2: expected NAME",
                        ":3: " + outer(1) + " is a port of node 1",
                        "these 3 problems");

        Files.writeString(file, misspelt);
        assertThat(operator.run("address", "import", file.toString(), "--prune", "--force"))
                .contains(
                        "warning: " + file + ":1: there is no broker name ''a''; did you mean 'a'?",
                        "warning: a at " + A + " is in the routes and loses its outer address");
    }

    @Test
    void aLargeImportShowsProgressAndItsListCanBeImportedAgain() throws IOException {
        start(1);
        Path file = Files.write(
                directory.resolve("addresses.txt"),
                IntStream.range(0, 300)
                        .mapToObj(i -> "n" + i + " in.example:1 mq" + i + ".example:1")
                        .toList());

        assertThat(operator.run("address", "import", file.toString(), "--force"))
                .contains("writing mappings: 300 of 300");

        Files.write(
                file,
                operator.run("address", "list")
                        .lines()
                        .filter(line -> !line.startsWith("ns: "))
                        .toList());
        assertThat(operator.run("address", "import", file.toString(), "--prune"))
                .contains("nothing changes");
    }

    @Test
    void aPortOfANodeIsNoOuterAddress() throws IOException {
        start(1);
        for (HostPort port : List.of(
                outer(1),
                cluster.member(1).remoting(),
                cluster.member(1).raft(),
                cluster.files().http(1))) {
            assertThat(operator.fail("address", "set", "a", A, port.toString(), "--force"))
                    .contains("is a port of node 1");
            assertThat(operator.fail("address", "set", "a", A, port.toString(), "--replace"))
                    .contains("is a port of node 1");
        }
        String underItsPublicName = "mq.example:" + outer(1).port();
        assertThat(operator.fail("address", "set", "a", A, underItsPublicName))
                .contains("raft.outerPort of node 1", "--force");
        operator.run("address", "set", "a", A, underItsPublicName, "--force");
    }

    @Test
    void aStoredMappingToAPortOfANodeIsNamedButDoesNotStopAnImport() throws IOException {
        start(1);
        operator.run("kv", "put", "raftns-outer-addresses", "a@" + A, outer(1).toString());
        Path file = Files.writeString(
                directory.resolve("addresses.txt"), "a " + A + " " + outer(1) + "\nb " + B + " mq.example:1\n");

        assertThat(operator.run("address", "import", file.toString()))
                .contains("warning: " + file + ":1: " + outer(1) + " is a port of node 1", "set b@");
    }

    @Test
    void anOuterAddressMovesInOneEntryOnceItsFormerBrokerIsGone() throws IOException {
        start(3);
        String moved = "a2.example:10911";
        String[] replace = {"address", "set", "--replace", "a", moved, "MQ.example:30911"};
        operator.run("address", "set", "--replace", "a", A, "mq.example:30911");
        assertThat(operator.fail("address", "set", "a", moved, "mq.example:30911", "--force"))
                .contains("ns address set --replace a " + moved);
        assertThat(operator.fail("address", "set", "--replace", "b", B, "mq.example:30911"))
                .contains("is also the outer address of a");
        assertThat(operator.fail("address", "set", "--replace", "a", moved, B)).contains("would dial " + B + " for b");
        assertThat(CommandLine.nsInThisJvm(operator.arguments(replace)))
                .matches(result -> result.code() == 4 && result.output().contains("a is still live at " + A));

        brokerA.unregister(1);
        assertThat(operator.run(replace)).contains("removed a@" + A, "set a@" + moved, "no live broker at " + moved);
        assertThat(operator.run(replace)).contains("nothing changes");
        List<Event> events = cluster
                .ask(
                        cluster.leader(),
                        node -> node.events(EventQuery.newBuilder()
                                .setNewest(true)
                                .setLimit(100)
                                .build()))
                .getEventsList()
                .stream()
                .filter(event -> event.getKind().startsWith("kv-"))
                .toList();
        assertThat(events).map(Event::getKind).containsExactly("kv-put", "kv-deleted", "kv-put");
        assertThat(events.get(1).getIndex()).isEqualTo(events.get(2).getIndex());

        register("a", moved);
        for (int node : cluster.numbers()) {
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> replies(outer(node)).contains("MQ.example:30911"));
        }
        assertThat(operator.run("address", "list")).doesNotContain(A);
        assertThat(operator.run("events")).containsPattern("kv-deleted.*a@" + A).containsPattern("kv-put.*a@" + moved);
        assertThat(cluster.page(1, "/api/brokers?search=mq.example"))
                .contains("\"outerAddress\":\"MQ.example:30911\"", "\"matches\":1");
    }

    @Test
    void anAddressWriterChangesOnlyTheMappingsOfItsBrokerNames() throws Exception {
        SecurityFiles files = new SecurityFiles(directory.resolve("security"));
        start(1, files.policy("mode=enforce\nanonymous=broker\n" + SecurityFiles.IDENTITIES));
        String writer = "--credentials=" + files.credentials(Role.ADDRESS_WRITER);
        operator.run("address", "set", "b", B, "mq.example:9", "--credentials=" + files.credentials(Role.OPERATOR));

        operator.run("address", "set", "--replace", "a", A, "mq.example:1", writer);
        assertThat(operator.fail("address", "set", "--replace", "b", B, "mq.example:5", writer))
                .contains("limited to the outer addresses of a");
        assertThat(operator.fail("address", "remove", "b", B, writer)).contains("limited to the outer addresses of a");
        assertThat(operator.fail("address", "set", "--replace", "a", A, "mq.example:9", writer))
                .contains("is also the outer address of b");
        assertThat(operator.fail("kv", "put", "raftns-outer-addresses", "a@" + A, "mq.example:9", writer))
                .contains("the role operator is needed");
        awaitOuterReplies(List.of(1), inner -> inner.replace(A, "mq.example:1").replace(B, "mq.example:9"));

        Path many = Files.write(
                directory.resolve("addresses.txt"),
                IntStream.range(1, 32)
                        .mapToObj(i -> "a in" + i + ":1 mq" + i + ":1")
                        .toList());
        operator.run(
                "address", "import", many.toString(), "--force", "--credentials=" + files.credentials(Role.OPERATOR));
        assertThat(operator.fail("address", "set", "--replace", "a", "in:1", "mq:1", writer))
                .contains("32 outer addresses already");
        operator.run("address", "set", "--replace", "a", "in:1", "mq1:1", writer);

        operator.run("address", "remove", "a", A, writer);
        awaitOuterReplies(List.of(1), inner -> inner.replace(B, "mq.example:9"));
    }

    @Test
    void portsMayBeTwoApartWhileTheClusterSaysThatNoOuterClientUsesTheVipChannel() throws IOException {
        start(1);
        operator.run("address", "set", "a", A, "mq.example:10911");
        assertThat(operator.fail("address", "set", "b", B, "mq.example:10913"))
                .contains("would skip messages", "--no-vip-channel", "raft.outerWithoutVipChannel");
        operator.run("address", "set", "b", B, "mq.example:10913", "--no-vip-channel");

        awaitOuterReplies(
                List.of(1), inner -> inner.replace(A, "mq.example:10911").replace(B, "mq.example:10913"));
        assertThat(operator.run("address", "list") + operator.run("route", "orders", "--outer"))
                .doesNotContain("warning")
                .containsPattern("(?s)mq.example:10913.*mq.example:10913");
        assertThat(allowVipChannel().remark()).contains("2 outer addresses, such as that of a@" + A);

        operator.run("address", "set", "b", B, "mq.example:10912");
        assertThat(allowVipChannel().isSuccess()).isTrue();
        operator.fail("address", "set", "b", B, "mq.example:10913");
    }

    private IncomingResponse allowVipChannel() throws IOException {
        try (StockConnection connection = new StockConnection(cluster.member(1).remoting())) {
            byte[] properties = "raft.outerWithoutVipChannel=false".getBytes(StandardCharsets.UTF_8);
            return connection.ask(RequestCode.UPDATE_CONFIG, Release.V5_3.version(), new TreeMap<>(), properties);
        }
    }

    @Test
    void aBrokerWhoseRegisteredAddressIsAnothersOuterOneNeedsAMapping() throws IOException {
        start(1);
        operator.run("address", "set", "a", A, "c.example:10911");

        register("c", "c.example:10911");

        assertThat(operator.run("status")).contains("clashes with the outer address of a");
        operator.run("address", "set", "c", "c.example:10911", "mq.example:1");
        assertThat(operator.fail("address", "remove", "c", "c.example:10911")).contains("which clash");
    }

    private Broker register(String name, String address) throws IOException {
        Broker broker =
                cluster.broker(name).at(address).withTopics("orders", Configuration.MEMBER_GROUP_TOPIC_PREFIX + name);
        assertThat(broker.register(1).isSuccess()).isTrue();
        return broker;
    }

    private void awaitOuterReplies(List<Integer> nodes, UnaryOperator<String> fromInner) {
        for (int node : nodes) {
            Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
                String inner = replies(cluster.member(node).remoting());
                assertThat(inner).contains(A, B);
                assertThat(replies(outer(node))).isEqualTo(fromInner.apply(inner));
            });
        }
    }

    private HostPort outer(int node) {
        return new HostPort("127.0.0.1", outerPorts.get(node - 1));
    }

    private static String replies(HostPort port) throws IOException {
        return body(port, RequestCode.LOOKUP_ROUTE, "orders")
                + body(port, RequestCode.CLUSTER_INFO, "")
                + body(port, RequestCode.SYSTEM_TOPICS, "");
    }

    private static String body(HostPort port, int code, String topic) throws IOException {
        try (StockConnection connection = new StockConnection(port)) {
            IncomingResponse reply =
                    connection.ask(code, Release.V5_3.version(), new TreeMap<>(Map.of("topic", topic)), new byte[0]);
            return new String(reply.body().toByteArray(), StandardCharsets.UTF_8);
        }
    }
}
