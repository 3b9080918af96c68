package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.StockController;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends the same random requests to a stock controller and to a node, and compares codes, fields and bodies. It leaves
 * out the requests that docs/design/wire-protocol.md lists as answered differently.
 */
@Tag(Group.COMPAT)
@Timeout(600)
final class ControllerSideBySideE2E {
    private static final int GROUPS = 12;
    private static final int REQUESTS = 80;

    /** The replicas up to this id send heartbeats, and those above it are dead. */
    private static final int LIVE = 3;

    private final long seed = TestJvm.seed();
    private final Random random = new Random(seed);
    private final Set<Integer> codes = new TreeSet<>();
    private final List<Socket> servers = new ArrayList<>();

    /** The fields of stock's latest replies about the present group. */
    private final Map<String, String> known = new HashMap<>();

    private String name;
    private int port;

    private record Reply(int code, Map<String, String> fields, String body) {}

    @Test
    void randomRequestsGetTheSameReplies() throws Exception {
        try (Lab lab = Lab.open("controller-side-by-side")) {
            StockController stock = StockController.start(lab, false);
            HostPort node = GroupTraffic.startNodes(lab, 1).controllers().get(0);
            stock.awaitReady();
            port = lab.freePort();
            try (Socket first = new Socket(
                            InetAddress.getLoopbackAddress(), stock.address().port());
                    Socket second = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
                servers.addAll(List.of(first, second));
                name = "first";
                for (Socket server : servers) {
                    await().atMost(WAIT_LIMIT)
                            .until(() -> ask(server, ControllerCode.APPLY_BROKER_ID, claim(1, 0), "")
                                            .code()
                                    == 0);
                }
                for (int group = 0; group < GROUPS; group++) {
                    found("group-" + group);
                    for (int request = 0; request < REQUESTS; request++) {
                        sendAny();
                    }
                }
            }
            assertThat(codes)
                    .as("seed %d", seed)
                    .contains(0, 2000, 2001, 2002, 2003, 2006, 2008, 2009, 2010, 2011, 2012, 2013, 2014);
        }
    }

    private void found(String group) throws IOException {
        name = group;
        known.clear();
        both(ControllerCode.GET_REPLICA_INFO, Map.of(), "");
        both(ControllerCode.ELECT_MASTER, Map.of("brokerId", 1), "");
        both(ControllerCode.APPLY_BROKER_ID, claim(2, 0), "");
        for (int id = 1; id <= LIVE + 1; id++) {
            both(ControllerCode.GET_NEXT_BROKER_ID, Map.of(), "");
            both(ControllerCode.APPLY_BROKER_ID, claim(id, 0), "");
            both(ControllerCode.REGISTER_BROKER, Map.of("brokerId", id, "brokerAddress", address(id)), "");
        }
        sendHeartbeats();
        int first = random.nextInt(LIVE);
        for (int asked = 0; asked < LIVE; asked++) { // as real brokers, all ask until they have a role
            both(ControllerCode.ELECT_MASTER, Map.of("brokerId", 1 + (first + asked) % LIVE), "");
        }
    }

    private void sendHeartbeats() throws IOException {
        for (int live = 1; live <= LIVE; live++) {
            both(
                    RequestCode.HEARTBEAT,
                    Map.of(
                            "brokerId",
                            live,
                            "brokerAddr",
                            address(live),
                            "epoch",
                            -1,
                            "maxOffset",
                            0,
                            "heartbeatTimeoutMills",
                            600_000),
                    "");
        }
    }

    private void sendAny() throws IOException {
        sendHeartbeats();
        int id = 1 + random.nextInt(LIVE + 2);
        int slave = id == number("masterBrokerId") ? LIVE + 1 : id;
        switch (random.nextInt(14)) {
            case 0 -> both(ControllerCode.GET_REPLICA_INFO, Map.of(), "");
            case 1 -> both(ControllerCode.GET_SYNC_STATE_DATA, Map.of(), "[\"unknown\",\"" + name + "\"]");
            case 2 -> both(ControllerCode.APPLY_BROKER_ID, claim(Math.min(id, LIVE), random.nextInt(2)), "");
            case 3 ->
                both(ControllerCode.REGISTER_BROKER, Map.of("brokerId", slave, "brokerAddress", address(slave)), "");
            case 4 -> both(ControllerCode.ELECT_MASTER, Map.of("brokerId", Math.min(slave, LIVE + 1)), "");
            case 5, 6 -> both(ControllerCode.ELECT_MASTER, Map.of("brokerId", id, "designateElect", true), "");
            case 7 ->
                both(
                        ControllerCode.CLEAN_BROKER_DATA,
                        Map.of(
                                "brokerControllerIdsToClean",
                                List.of("", "x", "1;2", "9").get(random.nextInt(4))),
                        "");
            default -> changeSet();
        }
    }

    private void changeSet() throws IOException {
        List<Integer> ids = IntStream.rangeClosed(1, LIVE + 2)
                .filter(id -> random.nextInt(10) < (id <= LIVE ? 7 : 1))
                .boxed()
                .toList();
        both(
                ControllerCode.ALTER_SYNC_STATE_SET,
                Map.of("masterBrokerId", mostly("masterBrokerId"), "masterEpoch", mostly("masterEpoch")),
                "{\"syncStateSet\":" + ids + ",\"syncStateSetEpoch\":" + mostly("syncStateSetEpoch") + "}");
    }

    private int mostly(String field) {
        return number(field) + (random.nextInt(10) == 0 ? 1 : 0);
    }

    private int number(String field) {
        return Integer.parseInt(known.get(field));
    }

    private Map<String, Object> claim(int id, int millis) {
        return Map.of("appliedBrokerId", id, "registerCheckCode", address(id) + ";" + millis);
    }

    private String address(int id) {
        return "127.0.0." + id + ":" + port;
    }

    private void both(int code, Map<String, Object> fields, String body) throws IOException {
        Reply stock = ask(servers.get(0), code, fields, body);
        assertThat(ask(servers.get(1), code, fields, body))
                .as("seed %d: request %d %s %s", seed, code, fields, body)
                .isEqualTo(stock);
        codes.add(stock.code());
        stock.fields().forEach((field, value) -> known.put(field.replace("newSync", "sync"), value));
    }

    private Reply ask(Socket server, int code, Map<String, Object> given, String body) throws IOException {
        Map<String, String> sent =
                new HashMap<>(Map.of("clusterName", "c", "brokerName", name, "designateElect", "false"));
        given.forEach((field, value) -> sent.put(field, value.toString()));
        server.getOutputStream().write(RawClient.frame(code, sent, body.getBytes(StandardCharsets.UTF_8)));
        RawResponse reply = RawClient.read(server);
        Map<String, String> fields = new TreeMap<>();
        if (reply.code() == 0 || reply.code() == ControllerCode.MASTER_STILL_EXIST) {
            Pattern.compile("\"(\\w+)\":\"([^\"]*)\"")
                    .matcher(reply.header())
                    .results()
                    .forEach(field -> fields.put(field.group(1), field.group(2)));
            fields.keySet().removeAll(Set.of("remark", "language", "serializeTypeCurrentRPC"));
        }
        return new Reply(reply.code(), fields, reply.body().replaceAll("\"brokerMemberGroup\":.*},", ""));
    }
}
