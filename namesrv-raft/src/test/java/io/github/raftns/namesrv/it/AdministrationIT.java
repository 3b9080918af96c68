package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks admin writes that are sent to each node in turn, as {@code mqadmin} does, or to any one node. */
@Timeout(180)
class AdministrationIT {
    private static final int VERSION = Release.V5_3.version();

    private static final long SEED = 20_261_201;

    @TempDir
    Path directory;

    @AutoClose
    private Cluster cluster;

    /** @param counts what the answer's fields are, and are each time */
    private record Write(int code, Map<String, String> fields, String body, Map<String, String> counts) {
        static Write of(int code, Map<String, String> fields) {
            return new Write(code, fields, "", Map.of());
        }

        static Write counting(int code, String broker, String field, int count) {
            return new Write(code, Map.of("brokerName", broker), "", Map.of(field, Integer.toString(count)));
        }
    }

    /** Each changes something where it comes the first time after the one before it. */
    private static final List<Write> WRITES = List.of(
            Write.of(RequestCode.PUT_KV, Map.of("namespace", "NS", "key", "k", "value", "v1")),
            Write.of(RequestCode.PUT_KV, Map.of("namespace", "NS", "key", "k", "value", "v2")),
            Write.of(RequestCode.PUT_KV, Map.of("namespace", "NS", "key", "left", "value", "stays")),
            Write.of(RequestCode.DELETE_KV, Map.of("namespace", "NS", "key", "k")),
            Write.counting(RequestCode.WIPE_WRITE_PERMISSION, "admin", "wipeTopicCount", 3),
            Write.counting(RequestCode.ADD_WRITE_PERMISSION, "admin", "addTopicCount", 3),
            Write.counting(RequestCode.WIPE_WRITE_PERMISSION, "admin", "wipeTopicCount", 3),
            Write.of(RequestCode.DELETE_TOPIC, Map.of("topic", "AdminA", "clusterName", "LabCluster")),
            Write.of(RequestCode.DELETE_TOPIC, Map.of("topic", "AdminB")),
            new Write(
                    RequestCode.REGISTER_TOPIC,
                    Map.of("topic", "AdminPut"),
                    "{\"brokerDatas\":[],\"filterServerTable\":{},\"queueDatas\":[{\"brokerName\":\"admin\",\"perm\":6,"
                            + "\"readQueueNums\":4,\"topicSysFlag\":0,\"writeQueueNums\":4}]}",
                    Map.of()),
            new Write(RequestCode.UPDATE_CONFIG, Map.of(), "orderMessageEnable=true", Map.of()));

    @BeforeEach
    void start() throws IOException {
        cluster = Cluster.start(directory, Map.of());
        Broker broker = cluster.broker("admin").withTopics("AdminA", "AdminB", "AdminC");
        for (int node : cluster.numbers()) {
            assertThat(broker.register(node).code()).isZero();
        }
        cluster.stabilise();
    }

    @Test
    void theSameWriteToEachNodeInTurnIsOneEntryAndEachIsAnsweredInFull() throws IOException {
        for (Write write : WRITES) {
            long before = cluster.applied(cluster.leader());
            for (int node : cluster.numbers()) {
                assertDone(node, write);
            }
            cluster.stabilise();
            assertThat(cluster.applied(1)).as(write.toString()).isEqualTo(before + 1);
        }
        assertFinal();
        restartAll();
        assertFinal();
        cluster.verify();
    }

    @Test
    void writesToAnyNodeGiveTheSame() throws IOException {
        Random random = new Random(SEED);
        List<Integer> nodes = new ArrayList<>();
        for (Write write : WRITES) {
            long before = cluster.applied(cluster.leader());
            for (int arrival = 0; arrival < 2; arrival++) {
                int node = 1 + random.nextInt(3);
                nodes.add(node);
                assertDone(node, write);
            }
            cluster.stabilise();
            assertThat(cluster.applied(1))
                    .as("%s, seed %d, nodes %s", write, SEED, nodes)
                    .isEqualTo(before + 1);
        }
        assertFinal();
        cluster.verify();
    }

    @Test
    void aTopicThatAWholeTableLacksGoesOnEveryNode() throws IOException {
        Broker broker = cluster.broker("dropper").withTopics("dropper", "LabCluster", "Kept", "Gone");
        registerEverywhere(broker);
        broker.withTopics("dropper", "LabCluster", "Kept");
        registerEverywhere(broker);
        cluster.route("Gone");

        cluster.stabilise();
        long before = cluster.applied(1);
        for (int round = 0; round < 4; round++) {
            registerEverywhere(broker);
        }

        cluster.stabilise();
        assertThat(cluster.applied(1)).as("one removal").isEqualTo(before + 1);
        for (int node : cluster.numbers()) {
            assertThat(cluster.knows(node, "Gone")).isFalse();
        }
        cluster.route("Kept");
        cluster.healAndVerify();
    }

    @Test
    void chunksOfASplitTableDropNothingAndRepeatsOfThemWriteNothing() throws IOException {
        assertDone(
                1, new Write(RequestCode.UPDATE_CONFIG, Map.of(), "deleteTopicWithBrokerRegistration=true", Map.of()));
        Broker broker = cluster.broker("splitter").withTopics("splitter", "LabCluster", "S1", "S2", "S3");
        RegistrationBody whole = broker.body();
        List<RegistrationBody> chunks =
                List.of(whole.with(List.of("splitter", "LabCluster", "S1")), whole.with(List.of("S2", "S3")));
        for (RegistrationBody chunk : chunks) {
            registerEverywhere(broker, chunk);
        }
        cluster.stabilise();
        long before = cluster.applied(1);
        for (int round = 0; round < 5; round++) {
            for (RegistrationBody chunk : chunks) {
                registerEverywhere(broker, chunk);
            }
        }
        cluster.stabilise();
        assertThat(cluster.applied(1)).isEqualTo(before);
        cluster.route("S3");

        // as 5.1.4 to 5.3.3 do it: each chunk counts the data version up
        long counter = 1;
        for (int round = 0; round < 3; round++) {
            for (RegistrationBody chunk : chunks) {
                registerEverywhere(broker, chunk.counted(++counter));
            }
        }
        cluster.stabilise();
        before = cluster.applied(1);
        for (int round = 0; round < 5; round++) {
            for (RegistrationBody chunk : chunks) {
                registerEverywhere(broker, chunk.counted(++counter));
            }
        }
        cluster.stabilise();
        assertThat(cluster.applied(1)).isEqualTo(before);
        cluster.route("S1");
        cluster.route("S3");
        cluster.healAndVerify();
    }

    private void registerEverywhere(Broker broker) throws IOException {
        registerEverywhere(broker, broker.body());
    }

    private void registerEverywhere(Broker broker, RegistrationBody body) throws IOException {
        for (int node : cluster.numbers()) {
            assertThat(broker.register(node, body).code()).isZero();
        }
    }

    private void assertDone(int node, Write write) throws IOException {
        IncomingResponse answer = ask(node, write.code(), write.fields(), write.body());
        assertThat(answer.code())
                .as("%s at node %d: %s", write, node, answer.remark())
                .isZero();
        assertThat(answer.extFields()).as(write.toString()).isEqualTo(write.counts());
    }

    /** What the writes leave, on every node. */
    private void assertFinal() throws IOException {
        for (int node : cluster.numbers()) {
            assertThat(text(ask(node, RequestCode.LIST_KV, Map.of("namespace", "NS"), "")))
                    .isEqualTo("{\"table\":{\"left\":\"stays\"}}");
            assertThat(ask(node, RequestCode.GET_KV, Map.of("namespace", "NS", "key", "k"), "")
                            .code())
                    .isEqualTo(ResponseCode.QUERY_NOT_FOUND);
            assertThat(cluster.knows(node, "AdminA")).isFalse();
            assertThat(cluster.knows(node, "AdminB")).isFalse();
            assertThat(text(cluster.lookup(node, "AdminC"))).contains("\"perm\":4");
            assertThat(text(cluster.lookup(node, "AdminPut"))).contains("\"perm\":4");
            assertThat(text(ask(node, RequestCode.READ_CONFIG, Map.of(), ""))).contains("\norderMessageEnable=true\n");
        }
    }

    private void restartAll() {
        cluster.numbers().forEach(cluster::stop);
        cluster.numbers().forEach(cluster::start);
        cluster.stabilise();
    }

    private IncomingResponse ask(int node, int code, Map<String, String> fields, String body) throws IOException {
        SortedMap<String, String> sorted = new TreeMap<>(fields);
        try (StockConnection connection =
                new StockConnection(cluster.member(node).remoting())) {
            return connection.ask(code, VERSION, sorted, body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String text(IncomingResponse answer) {
        return StandardCharsets.UTF_8.decode(answer.body().buffer()).toString();
    }
}
