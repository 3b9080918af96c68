package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.TestNodes;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ReplaceAddressRequest;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends every request code to a real node, as every role, in both header forms, and with and without a reply. */
@Timeout(300)
class AccessByRoleIT {
    /**
     * Gives each request the roles that may send it, beside {@code admin}. A constant of {@link RequestCode} that is
     * missing here fails the build, so whoever adds a request must decide this.
     */
    private static final Map<String, Set<Role>> ROLES = new TreeMap<>();

    static {
        allow(
                "GET_KV LOOKUP_ROUTE CLUSTER_INFO ALL_TOPICS LIST_KV CLUSTER_TOPICS SYSTEM_TOPICS UNIT_TOPICS"
                        + " UNIT_SUBSCRIBED_TOPICS UNIT_SUBSCRIBED_NOT_UNIT_TOPICS MEMBER_GROUP NODE_STATUS KV_NAMESPACES"
                        + " LOOKUP_TOPICS WATCH END_WATCH",
                Role.READER,
                Role.BROKER,
                Role.ADDRESS_WRITER,
                Role.OPERATOR);
        // Only nodes send these, and a node that gets one answers that it is not supported.
        allow(
                "MIN_BROKER_ID_CHANGED PROBE ROUTES_CHANGED",
                Role.READER,
                Role.BROKER,
                Role.ADDRESS_WRITER,
                Role.OPERATOR);
        allow("REGISTER_BROKER UNREGISTER_BROKER QUERY_DATA_VERSION HEARTBEAT", Role.BROKER);
        allow("FIND_TOKEN", Role.values());
        allow("REGISTER_TOPIC", Role.BROKER, Role.OPERATOR);
        allow(
                "PUT_KV DELETE_KV WIPE_WRITE_PERMISSION ADD_WRITE_PERMISSION DELETE_TOPIC READ_CONFIG DIGEST_AT"
                        + " BROKER_TABLE COMPARE_STATE RECOUNT RECOUNT_BUCKET OPEN_SESSION CLOSE_SESSION EXPLAIN_TOPIC"
                        + " LIST_EVENTS LIST_CLIENTS LIST_FAILED_LOOKUPS DRAIN_BROKER OPERATE_FAILOVER",
                Role.OPERATOR);
        allow("REPLACE_OUTER_ADDRESS", Role.ADDRESS_WRITER, Role.OPERATOR);
        allow("UPDATE_CONFIG ADMINISTER_CLUSTER ADMINISTER_FAILOVER");
    }

    /** Enough for most requests to be valid. */
    private static final Map<String, String> FIELDS = Map.of(
            "topic",
            "orders",
            "namespace",
            "n",
            "key",
            "k",
            "value",
            "v",
            "clusterName",
            "c",
            "brokerName",
            "b",
            "brokerAddr",
            "127.0.0.1:1",
            "brokerId",
            "0");

    private static SecurityFiles files;
    private static Cluster cluster;

    private static void allow(String requests, Role... roles) {
        Stream.of(requests.split(" ", -1)).forEach(request -> ROLES.put(request, EnumSet.of(Role.ADMIN, roles)));
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws GeneralSecurityException, IOException {
        files = new SecurityFiles(directory.resolve("security"));
        cluster = Cluster.start(directory, 1, files.policy("mode=off\nanonymous=admin"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void everyRequestCodeHasItsRoles() {
        assertThat(ROLES.keySet())
                .containsExactlyInAnyOrderElementsOf(Stream.of(RequestCode.class.getFields())
                        .map(Field::getName)
                        .toList());
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void aKeyMaySendExactlyTheRequestsOfItsRole(Role role) throws Exception {
        usePolicy("enforce", Role.NONE);

        for (Case request : cases()) {
            assertEnforced(
                    request, request.signerWith(role), ROLES.get(request.name()).contains(role));
        }
    }

    @ParameterizedTest
    @EnumSource(value = Role.class, mode = EnumSource.Mode.EXCLUDE, names = "ADDRESS_WRITER")
    void anAnonymousCallerMaySendTheSameButNeverAClusterCommand(Role role) throws Exception {
        usePolicy("enforce", role);

        for (Case request : cases()) {
            assertEnforced(
                    request,
                    RequestSigner.NONE,
                    ROLES.get(request.name()).contains(role) && !request.isClusterCommand());
        }
    }

    @ParameterizedTest
    @CsvSource({"audit, 1", "off, 0"})
    void theOtherModesServeEverythingButClusterCommandsAndChangesOfFailoverGroups(String mode, int countedEach)
            throws Exception {
        usePolicy(mode, Role.NONE);

        for (Case request : cases()) {
            if (request.code() == RequestCode.FIND_TOKEN) {
                assertEnforced(request, RequestSigner.NONE, true);
            } else if (request.code() == RequestCode.ADMINISTER_FAILOVER) {
                long refused = count(RefusalLog.Result.REFUSED);
                send(request, RequestSigner.NONE);
                assertThat(count(RefusalLog.Result.REFUSED) - refused)
                        .as("%s", request)
                        .isOne();
                assertEnforced(request, request.signerWith(Role.ADMIN), true);
            } else if (request.isClusterCommand()) {
                assertEnforced(request, RequestSigner.NONE, false);
                assertEnforced(request, request.signerWith(Role.ADMIN), true);
            } else {
                long audited = count(RefusalLog.Result.AUDITED);
                assertEnforced(request, RequestSigner.NONE, true);
                assertThat(count(RefusalLog.Result.AUDITED) - audited)
                        .as("%s", request)
                        .isEqualTo(countedEach);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"WATCH, " + RequestCode.WATCH, "END_WATCH, " + RequestCode.END_WATCH})
    void aStockSignatureCountsForAWatchBecauseTheAgentHasNoOther(String name, int code) throws Exception {
        usePolicy("enforce", Role.NONE);
        Case watch = new Case(name, code, HeaderForm.JSON, false);

        assertEnforced(watch, RequestSigner.stock(SecurityFiles.key(Role.READER)), true);
        assertEnforced(watch, RequestSigner.NONE, false);
    }

    @Test
    void aStockSignatureProvesNothingForAnotherNativeRequest() throws Exception {
        usePolicy("enforce", Role.NONE);
        RequestSigner replayed = RequestSigner.stock(SecurityFiles.key(Role.ADMIN));

        assertEnforced(
                new Case("ADMINISTER_CLUSTER", RequestCode.ADMINISTER_CLUSTER, HeaderForm.JSON, false),
                replayed,
                false);
        assertThat(send(new Case("COMPARE_STATE", RequestCode.COMPARE_STATE, HeaderForm.JSON, false), replayed)
                        .orElseThrow()
                        .code())
                .isEqualTo(ResponseCode.NO_PERMISSION);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 1})
    void aNativeSignatureOfAnotherTimeIsRefused(long direction) throws Exception {
        usePolicy("enforce", Role.NONE);
        long offset =
                direction * SignedRequest.CLOCK_DIFFERENCE_MAX.multipliedBy(2).toMillis();
        RequestSigner signer =
                RequestSigner.forNodes(SecurityFiles.key(Role.ADMIN), () -> System.currentTimeMillis() + offset);

        IncomingResponse reply = send(new Case("PUT_KV", RequestCode.PUT_KV, HeaderForm.JSON, false), signer)
                .orElseThrow();

        assertThat(reply.code()).isEqualTo(ResponseCode.NO_PERMISSION);
        assertThat(reply.remark()).contains("check both clocks");
    }

    /** The last write is acknowledged, so the oneway one before it would have been applied by then. */
    @Test
    void aRefusedOnewayWriteChangesNothing() throws Exception {
        usePolicy("enforce", Role.READER);
        SortedMap<String, String> item = new TreeMap<>(Map.of("namespace", "oneway", "key", "k", "value", "v"));
        RequestSigner operator = RequestSigner.stock(SecurityFiles.key(Role.OPERATOR));

        try (RawConnection connection =
                new RawConnection("127.0.0.1", cluster.member(1).remoting(), HeaderForm.JSON)) {
            connection.add(new OutgoingRequest(RequestCode.PUT_KV, item, EncodedBody.EMPTY, true));
            connection.add(operator.sign(OutgoingRequest.of(RequestCode.PUT_KV, new TreeMap<>(FIELDS))));
            assertThat(connection.send().orElseThrow().code()).isZero();

            connection.add(OutgoingRequest.of(RequestCode.GET_KV, item));
            assertThat(connection.send().orElseThrow().code()).isEqualTo(ResponseCode.QUERY_NOT_FOUND);
        }
    }

    @Test
    void theStatusSaysWhyAPolicyWasRefusedAndTheFormerOneStays() throws Exception {
        usePolicy("enforce", Role.READER);

        usePolicy("enforse", Role.ADMIN);

        assertEnforced(new Case("PUT_KV", RequestCode.PUT_KV, HeaderForm.JSON, false), RequestSigner.NONE, false);
        assertThat(new Operator(cluster).run("status", "--credentials", files.credentials(Role.OPERATOR)))
                .contains("the former access policy stays in use", "policy:1: mode has a wrong value");
    }

    @Test
    void onlyAnOperatorLearnsWhichKeyHasASecretFromTheDocumentation() throws Exception {
        files.policy("mode=enforce\nanonymous=reader\nkey.old.role=reader\nkey.old.secret=a long random text\n"
                + SecurityFiles.IDENTITIES);
        TestNodes.reloadFiles(cluster.node(1));

        assertThat(new Operator(cluster).run("status", "--credentials", files.credentials(Role.OPERATOR)))
                .contains("key old has a secret from an example");
        assertThat(new Operator(cluster).run("status", "--credentials", files.credentials(Role.READER)))
                .doesNotContain("key old", "lost brokers are not shown");
    }

    @Test
    void aBrokerMayNotWriteInASession() throws Exception {
        usePolicy("enforce", Role.BROKER);
        Map<String, String> fields = Map.of(
                "topic",
                "orders",
                ExtensionFields.REQUEST,
                "1",
                ExtensionFields.SESSION,
                "1",
                ExtensionFields.SEQUENCE,
                "1",
                ExtensionFields.LOWEST,
                "1");

        try (RawConnection connection =
                new RawConnection("127.0.0.1", cluster.member(1).remoting(), HeaderForm.JSON)) {
            connection.add(OutgoingRequest.of(
                    RequestCode.REGISTER_TOPIC, new TreeMap<>(fields), EncodedBody.utf8("{\"queueDatas\":[]}")));

            assertThat(connection.send().orElseThrow().remark()).contains("the role operator is needed");
        }
    }

    private record Case(String name, int code, HeaderForm form, boolean oneway) {
        /** Signs as the peers do that send this request. */
        RequestSigner signerWith(Role role) {
            return code >= RequestCode.NODE_STATUS
                    ? RequestSigner.forNodes(SecurityFiles.key(role), System::currentTimeMillis)
                    : RequestSigner.stock(SecurityFiles.key(role));
        }

        /** An address-writer may name only its own brokers. */
        EncodedBody body() {
            return code == RequestCode.REPLACE_OUTER_ADDRESS
                    ? EncodedBody.owning(ReplaceAddressRequest.newBuilder()
                            .setBroker("a")
                            .build()
                            .toByteArray())
                    : EncodedBody.EMPTY;
        }

        boolean isClusterCommand() {
            return code == RequestCode.ADMINISTER_CLUSTER;
        }
    }

    private static List<Case> cases() throws ReflectiveOperationException {
        List<Case> cases = new ArrayList<>();
        for (String name : ROLES.keySet()) {
            int code = RequestCode.class.getField(name).getInt(null);
            for (HeaderForm form : HeaderForm.values()) {
                cases.add(new Case(name, code, form, false));
                cases.add(new Case(name, code, form, true));
            }
        }
        return cases;
    }

    private static void assertEnforced(Case request, RequestSigner signer, boolean allowed) throws Exception {
        long refused = count(RefusalLog.Result.REFUSED);
        Optional<IncomingResponse> reply = send(request, signer);

        assertThat(count(RefusalLog.Result.REFUSED) - refused)
                .as("refusals of %s", request)
                .isEqualTo(allowed ? 0 : 1);
        if (!allowed && request.code() == RequestCode.LOOKUP_ROUTE) {
            assertThat(reply).as("the connection is closed after %s", request).isEmpty();
        } else if (request.oneway()) {
            assertThat(reply).as("the connection goes on after %s", request).isPresent();
        } else if (request.isClusterCommand()) {
            assertThat(AdminReply.parseFrom(reply.orElseThrow().body().buffer()).getResult()
                            != AdminResult.NOT_AUTHORIZED)
                    .as("%s", request)
                    .isEqualTo(allowed);
        } else if (allowed) {
            assertThat(reply.orElseThrow().code()).as("%s", request).isNotEqualTo(ResponseCode.NO_PERMISSION);
        } else {
            assertThat(reply.orElseThrow().code()).as("%s", request).isEqualTo(ResponseCode.NO_PERMISSION);
            assertThat(reply.get().remark())
                    .contains("the role " + Collections.min(ROLES.get(request.name())), "is needed");
        }
    }

    /**
     * Returns the reply, or nothing if the connection is closed instead. A oneway request is followed by one that is
     * always answered. A PROXY header comes first, which must change nothing.
     */
    private static Optional<IncomingResponse> send(Case request, RequestSigner signer)
            throws IOException, FrameException {
        OutgoingRequest unsigned =
                new OutgoingRequest(request.code(), new TreeMap<>(FIELDS), request.body(), request.oneway());
        OutgoingRequest answered =
                RequestSigner.stock(SecurityFiles.key(Role.READER)).sign(OutgoingRequest.probe());
        try (RawConnection connection =
                new RawConnection("127.0.0.1", cluster.member(1).remoting(), request.form())) {
            connection
                    .add("PROXY TCP4 127.0.0.1 127.0.0.1 1 2\r\n".getBytes(StandardCharsets.US_ASCII))
                    .add(signer.sign(unsigned));
            return (request.oneway() ? connection.add(answered) : connection).send();
        }
    }

    private static void usePolicy(String mode, Role anonymous) throws IOException {
        files.policy("mode=" + mode + "\nanonymous=" + anonymous + "\n" + SecurityFiles.IDENTITIES);
        TestNodes.reloadFiles(cluster.node(1));
    }

    private static long count(RefusalLog.Result result) {
        return TestNodes.refusals(cluster.node(1)).count(result);
    }
}
