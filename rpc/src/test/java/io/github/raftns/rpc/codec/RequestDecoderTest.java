package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.GetKvRequest;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.InvalidRequest;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.MemberGroupRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.ReadConfigRequest;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.SystemTopicsRequest;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import io.github.raftns.rpc.message.WriteRequest;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestDecoderTest {
    private static final String BROKER =
            "\"brokerName\":\"b1\",\"brokerAddr\":\"10.0.0.1:10911\",\"clusterName\":\"CL\",\"brokerId\":\"2\"";
    private static final BrokerIdentity IDENTITY = new BrokerIdentity(
            new ClusterName("CL"), new BrokerName("b1"), new BrokerId(2), new BrokerAddress("10.0.0.1:10911"));

    private static final String EVERY_FIELD =
            "{" + BROKER + ",\"namespace\":\"n\",\"key\":\"k\",\"value\":\"v\",\"topic\":\"T\",\"cluster\":\"CL\"}";

    @Test
    void capturedRegistrationIsDecodedWithAReadOnlyViewOfItsBody() throws FrameException {
        Frame frame = CapturedRegistration.frame(CapturedRegistration.HEADER, CapturedRegistration.BODY);

        RegisterBrokerRequest request = (RegisterBrokerRequest) RequestDecoder.request(frame);

        assertThat(request.broker())
                .isEqualTo(new BrokerIdentity(
                        new ClusterName("LabCluster"),
                        new BrokerName("b533"),
                        BrokerId.MASTER,
                        new BrokerAddress("127.0.0.1:20911")));
        assertThat(request.haServerAddress()).isEqualTo("192.0.2.2:20912");
        assertThat(request.heartbeatTimeoutMillis()).isZero();
        assertThat(request.actingMaster()).isEqualTo(ActingMaster.DISABLED);
        assertThat(request.zone()).isNull();
        assertThat(request.compressed()).isFalse();
        assertThat(request.bodyCrc32()).isEqualTo(7354210);
        assertThat(request.body().isReadOnly()).isTrue();
        assertThat(request.body()).isEqualTo(CapturedRegistration.bytes(CapturedRegistration.BODY));
        // a view, not a copy: it shows what happens to the receive buffer
        frame.body().setByte(frame.body().readerIndex(), '#');
        assertThat(request.body().get(0)).isEqualTo((byte) '#');
    }

    @Test
    void registrationTakesItsOptionalFields() throws FrameException {
        RegisterBrokerRequest request = (RegisterBrokerRequest) decode(
                103,
                "{" + BROKER
                        + ",\"heartbeatTimeoutMillis\":\"10000\",\"enableActingMaster\":\"TRUE\",\"__ZONE_NAME\":\"z1\","
                        + "\"compressed\":\"true\"}",
                "");

        assertThat(request.heartbeatTimeoutMillis()).isEqualTo(10_000);
        assertThat(request.actingMaster()).isEqualTo(ActingMaster.ENABLED);
        assertThat(request.zone()).isEqualTo("z1");
        assertThat(request.compressed()).isTrue();
        assertThat(request.bodyCrc32()).isZero();
        assertThat(request.body().hasRemaining()).isFalse();
    }

    @Test
    void actingMasterOfAnOldBrokerIsUnsaid() throws FrameException {
        assertThat(((RegisterBrokerRequest) decode(103, "{" + BROKER + "}", "")).actingMaster())
                .isEqualTo(ActingMaster.UNSAID);
        assertThat(((RegisterBrokerRequest) decode(103, "{" + BROKER + ",\"enableActingMaster\":\"yes\"}", ""))
                        .actingMaster())
                .isEqualTo(ActingMaster.DISABLED);
    }

    @ParameterizedTest
    @ValueSource(ints = {103, 104, 322})
    void requestsThatNameABrokerAreInvalidWithoutAnyOfItsFields(int code) throws FrameException {
        for (String field : new String[] {"brokerName", "brokerAddr", "clusterName", "brokerId"}) {
            Request request = decode(code, "{" + BROKER.replace(field, "other") + "}", "");

            assertThat(request).isInstanceOf(InvalidRequest.class);
            assertThat(((InvalidRequest) request).code()).isEqualTo(code);
            assertThat(((InvalidRequest) request).problem()).startsWith(field).contains("missing", "expected");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "brokerId, zero",
        "brokerId, 1.0",
        "brokerId, ''",
        "heartbeatTimeoutMillis, soon",
        "heartbeatTimeoutMillis, -1",
        "bodyCrc32, 2147483648",
        "bodyCrc32, -1"
    })
    void numbersOfARegistrationThatCannotBeReadAreInvalid(String field, String value) throws FrameException {
        Request request = decode(103, "{" + BROKER + ",\"" + field + "\":\"" + value + "\"}", "");

        assertThat(request).isInstanceOf(InvalidRequest.class);
        assertThat(((InvalidRequest) request).problem()).contains(field, "expected");
    }

    @Test
    void blankAndOverlongNamesAreInvalid() throws FrameException {
        assertThat(decode(105, "{\"topic\":\"  \"}", "")).isInstanceOf(InvalidRequest.class);
        assertThat(decode(105, "{\"topic\":\"" + "t".repeat(1025) + "\"}", "")).isInstanceOf(InvalidRequest.class);
        assertThat(decode(216, "{\"topic\":\"t\",\"clusterName\":\"" + "c".repeat(1025) + "\"}", ""))
                .isInstanceOf(InvalidRequest.class);
        assertThat(decode(103, "{" + BROKER + ",\"haServerAddr\":\"" + "h".repeat(1025) + "\"}", ""))
                .isInstanceOf(InvalidRequest.class);
    }

    @Test
    void goodbyeHeartbeatMemberGroupAndListsAreDecoded() throws FrameException {
        assertThat(decode(104, "{" + BROKER + "}", "")).isEqualTo(new UnregisterBrokerRequest(IDENTITY));
        assertThat(decode(904, "{" + BROKER + "}", ""))
                .isEqualTo(new HeartbeatRequest(IDENTITY.cluster(), IDENTITY.name(), IDENTITY.address()));
        assertThat(decode(901, "{" + BROKER + "}", ""))
                .isEqualTo(new MemberGroupRequest(IDENTITY.cluster(), IDENTITY.name()));
        assertThat(decode(106, "{}", "")).isEqualTo(new ClusterInfoRequest());
        assertThat(decode(206, "{}", "")).isEqualTo(new TopicListRequest());
        assertThat(decode(206, "{\"brokerName\":\"b\"}", ""))
                .isEqualTo(new TopicListRequest(Optional.of(new BrokerName("b"))));
    }

    @Test
    void heartbeatNeedsNoBrokerId() throws FrameException {
        assertThat(decode(904, "{" + BROKER.replace("brokerId", "other") + "}", ""))
                .isInstanceOf(HeartbeatRequest.class);
        assertThat(decode(904, "{" + BROKER.replace("brokerAddr", "other") + "}", ""))
                .isInstanceOf(InvalidRequest.class);
    }

    @Test
    void dataVersionQueryTakesItsBodyOrNone() throws FrameException {
        assertThat(decode(322, "{" + BROKER + "}", "{\"counter\":1,\"stateVersion\":3,\"timestamp\":1796072919020}"))
                .isEqualTo(new QueryDataVersionRequest(IDENTITY, new DataVersion(3, 1796072919020L, 1)));
        assertThat(decode(322, "{" + BROKER + "}", "{\"counter\":1,\"timestamp\":5}"))
                .isEqualTo(new QueryDataVersionRequest(IDENTITY, new DataVersion(0, 5, 1)));
        assertThat(decode(322, "{" + BROKER + "}", "")).isEqualTo(new QueryDataVersionRequest(IDENTITY, null));
        assertThat(decode(322, "{" + BROKER + "}", "{\"counter\":")).isInstanceOf(InvalidRequest.class);
        assertThat(decode(322, "{" + BROKER + "}", "  ")).isInstanceOf(InvalidRequest.class);
    }

    @Test
    void standardJsonIsUsedForNewVersionsAndOnRequest() throws FrameException {
        assertThat(lookup(400, "{\"topic\":\"T\"}").standardJson()).isFalse();
        assertThat(lookup(401, "{\"topic\":\"T\"}").standardJson()).isTrue();
        assertThat(lookup(317, "{\"topic\":\"T\",\"acceptStandardJsonOnly\":\"True\"}")
                        .standardJson())
                .isTrue();
        assertThat(lookup(401, "{\"topic\":\"T\",\"acceptStandardJsonOnly\":\"false\"}")
                        .standardJson())
                .isTrue();
    }

    @Test
    void anExtendedLookupMayAskForLegacyJsonWhateverItsVersion() throws FrameException {
        assertThat(lookup(493, "{\"topic\":\"T\",\"raftns\":\"1\",\"raftnsLegacyJson\":\"1\"}")
                        .standardJson())
                .isFalse();
        assertThat(lookup(493, "{\"topic\":\"T\",\"raftnsLegacyJson\":\"1\"}").standardJson())
                .isTrue();
    }

    @Test
    void zoneCountsOnlyWithZoneModeAndAName() throws FrameException {
        assertThat(lookup(479, "{\"topic\":\"T\",\"__ZONE_MODE\":\"true\",\"__ZONE_NAME\":\"z1\"}")
                        .zone())
                .isEqualTo("z1");
        assertThat(lookup(479, "{\"topic\":\"T\",\"__ZONE_MODE\":\"1\",\"__ZONE_NAME\":\"z1\"}")
                        .zone())
                .isNull();
        assertThat(lookup(479, "{\"topic\":\"T\",\"__ZONE_MODE\":\"true\",\"__ZONE_NAME\":\" \"}")
                        .zone())
                .isNull();
        assertThat(lookup(479, "{\"topic\":\"T\",\"__ZONE_NAME\":\"z1\"}").zone())
                .isNull();
    }

    @Test
    void requestsOfTheKeyValueConfigurationAreDecoded() throws FrameException {
        KvKey item = new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "T");
        String fields = "{\"namespace\":\"ORDER_TOPIC_CONFIG\",\"key\":\"T\",\"value\":\"b1:4;b2:4\"}";

        assertThat(decode(100, fields, "")).isEqualTo(new PutKvRequest(item, new KvValue("b1:4;b2:4")));
        assertThat(decode(101, fields, "")).isEqualTo(new GetKvRequest(item));
        assertThat(decode(102, fields, "")).isEqualTo(new DeleteKvRequest(item));
        assertThat(decode(219, fields, "")).isEqualTo(new ListKvRequest(KvNamespace.ORDER_TOPIC_CONFIG));
    }

    @Test
    void anEmptyValueIsAValue() throws FrameException {
        assertThat(decode(100, "{\"namespace\":\"n\",\"key\":\"k\",\"value\":\"\"}", ""))
                .isEqualTo(new PutKvRequest(new KvKey(new KvNamespace("n"), "k"), new KvValue("")));
    }

    @Test
    void aValueMayBeLongerThanANameButNotWithoutEnd() throws FrameException {
        String longest = "v".repeat(KvValue.LENGTH_MAX);

        assertThat(decode(100, "{\"namespace\":\"n\",\"key\":\"k\",\"value\":\"" + longest + "\"}", ""))
                .isInstanceOf(PutKvRequest.class);
        assertInvalid(
                decode(100, "{\"namespace\":\"n\",\"key\":\"k\",\"value\":\"" + longest + "v\"}", ""),
                100,
                "value: value has 59001 characters, at most 59000 are accepted");
        // it must fit into the header of an answer too
        assertInvalid(
                decode(100, "{\"namespace\":\"n\",\"key\":\"k\",\"value\":\"" + "\\\"".repeat(29_501) + "\"}", ""),
                100,
                "value: value takes 59002 bytes in a header, at most 59000 are accepted");
        assertInvalid(
                decode(101, "{\"namespace\":\"n\",\"key\":\"" + "k".repeat(513) + "\"}", ""),
                101,
                "key: key has 513 characters, at most 512 are accepted");
    }

    @Test
    void requestsOfPermissionsAndTopicsAreDecoded() throws FrameException {
        assertThat(decode(205, "{\"brokerName\":\"b1\"}", ""))
                .isEqualTo(new ChangePermissionRequest(new BrokerName("b1"), false));
        assertThat(decode(327, "{\"brokerName\":\"b1\"}", ""))
                .isEqualTo(new ChangePermissionRequest(new BrokerName("b1"), true));
        assertThat(decode(216, "{\"topic\":\"T\",\"clusterName\":\"CL\"}", ""))
                .isEqualTo(new DeleteTopicRequest(new TopicName("T"), new ClusterName("CL")));
        assertThat(decode(224, "{\"cluster\":\"CL\"}", "")).isEqualTo(new ClusterTopicsRequest(new ClusterName("CL")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"topic\":\"T\"}", "{\"topic\":\"T\",\"clusterName\":\" \"}"})
    void aDeletionWithoutAClusterIsOneInAllClusters(String fields) throws FrameException {
        assertThat(decode(216, fields, "")).isEqualTo(new DeleteTopicRequest(new TopicName("T"), null));
    }

    @Test
    void listsAndConfigurationNeedNoFields() throws FrameException {
        assertThat(decode(304, "{}", "")).isEqualTo(new SystemTopicsRequest());
        assertThat(decode(311, "{}", "")).isEqualTo(new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_TOPICS));
        assertThat(decode(312, "{}", "")).isEqualTo(new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_SUBSCRIBED));
        assertThat(decode(313, "{}", ""))
                .isEqualTo(new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_SUBSCRIBED_NOT_UNIT));
        assertThat(decode(319, "{}", "")).isEqualTo(new ReadConfigRequest());
        assertThat(decode(318, "{}", "")).isEqualTo(new UpdateConfigRequest(new TreeMap<>()));
    }

    /** What stock marks as required: it logs that the field is missing and goes on, here its sender is told. */
    @ParameterizedTest
    @CsvSource({
        "100, namespace",
        "100, key",
        "100, value",
        "101, namespace",
        "101, key",
        "102, namespace",
        "102, key",
        "104, brokerName",
        "104, brokerAddr",
        "104, clusterName",
        "104, brokerId",
        "105, topic",
        "205, brokerName",
        "216, topic",
        "217, topic",
        "219, namespace",
        "224, cluster",
        "327, brokerName",
        "901, clusterName",
        "901, brokerName",
        "904, clusterName",
        "904, brokerAddr",
        "904, brokerName"
    })
    void aRequestWithoutARequiredFieldIsInvalidAndSaysWhich(int code, String field) throws FrameException {
        assertThat(decode(code, EVERY_FIELD, "{}")).as("with all of them").isNotInstanceOf(InvalidRequest.class);

        assertInvalid(decode(code, EVERY_FIELD.replace("\"" + field + "\"", "\"other\""), "{}"), code, field);
        assertInvalid(decode(code, "{}", "{}"), code, "is missing, expected");
        if (!field.equals("value")) {
            String blank = EVERY_FIELD.replaceAll("\"" + field + "\":\"[^\"]*\"", "\"" + field + "\":\"\"");
            assertInvalid(decode(code, blank, "{}"), code, field);
        }
    }

    @Test
    void aTopicIsPutWithTheQueuesOfItsBody() throws FrameException {
        String body = "{\"brokerDatas\":[{\"brokerAddrs\":{0:\"h:1\"},\"brokerName\":\"b9\"}],\"queueDatas\":["
                + "{\"brokerName\":\"b2\",\"perm\":6,\"readQueueNums\":8,\"topicSysFlag\":1,\"writeQueueNums\":4},"
                + "{\"brokerName\":\"b1\",\"more\":[{}]},"
                + "{\"brokerName\":\"b2\",\"perm\":2,\"readQueueNums\":1,\"writeQueueNums\":1}]}";

        assertThat(decode(217, "{\"topic\":\"T\"}", body))
                .isEqualTo(new RegisterTopicRequest(
                        new TopicName("T"),
                        List.of(
                                new RouteQueues(new BrokerName("b1"), 0, 0, new Permission(0), 0),
                                new RouteQueues(new BrokerName("b2"), 1, 1, new Permission(2), 0))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "null", "{\"queueDatas\":[]}", "{\"queueDatas\":null}"})
    void aTopicMayBePutOnNobody(String body) throws FrameException {
        assertThat(decode(217, "{\"topic\":\"T\"}", body))
                .isEqualTo(new RegisterTopicRequest(new TopicName("T"), List.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                " [] | topic route",
                " {} {} | something follows",
                " {\"queueDatas\":[null]} | an entry is null",
                " {\"queueDatas\":[{}]} | brokerName",
                " {\"queueDatas\":[{\"brokerName\":\" \"}]} | brokerName",
                " {\"queueDatas\":[{\"brokerName\":\"b\",\"perm\":\"six\"}]} | perm",
                " {\"queueDatas\":{}} | queueDatas",
                " {\"queueDatas\": | not readable"
            })
    void aTopicWithAnUnreadableBodyIsInvalidAndSaysWhere(String body, String why) throws FrameException {
        assertInvalid(decode(217, "{\"topic\":\"T\"}", body), 217, why);
    }

    @Test
    void aTopicIsPutOnABoundedNumberOfBrokers() throws FrameException {
        StringBuilder entries = new StringBuilder();
        for (int i = 0; i <= TopicQueuesBody.ENTRIES_MAX; i++) {
            entries.append(i == 0 ? "" : ",")
                    .append("{\"brokerName\":\"b")
                    .append(i)
                    .append("\"}");
        }

        assertInvalid(
                decode(217, "{\"topic\":\"T\"}", "{\"queueDatas\":[" + entries + "]}"), 217, "more than 10000 entries");
    }

    /** Event loops read these, and have others to serve. */
    @Test
    void largeBodiesAreRefusedUnread() throws FrameException {
        String blanks = " ".repeat(1 << 20);

        assertInvalid(decode(217, "{\"topic\":\"T\"}", blanks), 217, "at most 524288 are accepted");
        assertInvalid(decode(322, "{" + BROKER + "}", blanks), 322, "at most 4096 are accepted");
        assertInvalid(decode(318, "{}", blanks), 318, "at most 65536 are accepted");
        // who waits for a fresh state keeps its body meanwhile
        assertInvalid(decode(RequestCode.NODE_STATUS, "{}", blanks), RequestCode.NODE_STATUS, "at most 1024 are");
        assertInvalid(decode(RequestCode.WATCH, "{}", blanks), RequestCode.WATCH, "at most 131072 are accepted");
        assertInvalid(
                decode(RequestCode.LOOKUP_TOPICS, "{}", blanks.repeat(3)),
                RequestCode.LOOKUP_TOPICS,
                "at most 2097152 are accepted");
    }

    @Test
    void aConfigurationIsReadAsPropertiesInUtf8() throws FrameException {
        SortedMap<String, String> items = new TreeMap<>();
        items.put("orderMessageEnable", "true");
        items.put("name", "\u00fc\n");

        assertThat(decode(318, "{}", "# note\norderMessageEnable = true\nname=\u00fc\\n\n"))
                .isEqualTo(new UpdateConfigRequest(items));
        assertInvalid(decode(318, "{}", "a=\\u00zz"), 318, "properties are not readable");
        assertInvalid(decode(318, "{}", "a".repeat(PropertiesBody.BYTES_MAX + 1)), 318, "at most 65536 are accepted");
    }

    private static final String PLACE = ",\"raftnsSession\":\"70\",\"raftnsSequence\":\"9\",\"raftnsLowest\":\"7\"}";

    @ParameterizedTest
    @ValueSource(ints = {100, 102, 205, 216, 217, 327})
    void aWriteThatNamesASessionHasItsPlaceThere(int code) throws FrameException {
        Request plain = decode(code, EVERY_FIELD, "{}");

        assertThat(decode(code, EVERY_FIELD.replace("}", PLACE), "{}"))
                .isEqualTo(new SequencedRequest(new WriteNumber(new SessionId(70), 9, 7), (WriteRequest) plain));
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 105, 219, 318, 901})
    void requestsThatCannotJoinASessionIgnoreTheSessionFields(int code) throws FrameException {
        assertThat(decode(code, EVERY_FIELD.replace("}", PLACE), ""))
                .hasSameClassAs(decode(code, EVERY_FIELD, ""))
                .isNotInstanceOf(InvalidRequest.class);
    }

    @ParameterizedTest
    @CsvSource({
        "raftnsSession, '', raftnsSession is missing",
        "raftnsSequence, '', raftnsSequence is missing",
        "raftnsLowest, '', raftnsLowest is missing",
        "raftnsSession, 0, session 0 is not 1 or more",
        "raftnsSession, x, 'raftnsSession is ''x'', expected a decimal number'",
        "raftnsSequence, 6, 'sequence 6 is not one of the 32 that begin at the lowest, 7'",
        "raftnsSequence, 39, sequence 39 is not one of the 32",
        "raftnsSequence, 9223372036854775807, is not one of the 32",
        "raftnsLowest, 0, lowest sequence 0 is not 1 or more",
        "raftnsLowest, -9223372036854775808, is not 1 or more"
    })
    void aPlaceThatIsNotWholeOrNotInTheWindowIsInvalid(String field, String value, String why) throws FrameException {
        String fields = EVERY_FIELD.replace("}", PLACE);
        String instead = value.isEmpty() ? "\"other\":\"1\"" : "\"" + field + "\":\"" + value + "\"";

        assertInvalid(decode(102, fields.replaceAll("\"" + field + "\":\"\\d+\"", instead), ""), 102, why);
    }

    private static void assertInvalid(Request request, int code, String why) {
        assertThat(request).isInstanceOfSatisfying(InvalidRequest.class, invalid -> {
            assertThat(invalid.code()).isEqualTo(code);
            assertThat(invalid.problem()).contains(why);
        });
    }

    @Test
    void nativeCodesAreKnownOneByOneAndOthersAreUnsupported() throws FrameException {
        assertThat(decode(29001, "{}", "abc")).isEqualTo(new NativeRequest(29001, EncodedBody.utf8("abc")));
        assertThat(decode(29006, "{}", "")).isEqualTo(new NativeRequest(29006, EncodedBody.EMPTY));
        assertThat(decode(29010, "{}", "")).isEqualTo(new NativeRequest(29010, EncodedBody.EMPTY));
        assertThat(decode(29011, "{}", "abc")).isEqualTo(new NativeRequest(29011, EncodedBody.utf8("abc")));
        assertThat(decode(29008, "{}", "")).isEqualTo(new UnsupportedRequest(29008));
        assertThat(decode(20001, "{}", "")).isEqualTo(new UnsupportedRequest(20001));
        assertThat(decode(-1, "{}", "")).isEqualTo(new UnsupportedRequest(-1));
    }

    @Test
    void theHeaderSaysWhetherARequestIsOnewayAndExtended() throws FrameException {
        Frame frame = CapturedRegistration.frame(
                "{\"code\":105,\"flag\":2,\"opaque\":-9,\"version\":317,\"extFields\":{\"raftns\":\"1\"}}", "");

        assertThat(RequestDecoder.header(frame.header()).oneway()).isTrue();
        assertThat(RequestDecoder.header(frame.header()).extended()).isTrue();
        assertThat(RequestDecoder.header(frame.header()).opaque()).isEqualTo(-9);
        assertThat(RequestDecoder.header(frame.header()).version()).isEqualTo(317);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "'';                                                                 false; 0; 1000; ; ",
                "'\"raftnsRead\":\"local\",\"raftnsPatience\":\"7\"';                 false; 0; 1000; ; ",
                "'\"raftnsRead\":\"linearizable\"';                                  true;  0; 1000; ; ",
                "'\"raftnsRead\":\"linearizable\",\"raftnsPatience\":\"250\"';        true;  0; 250;  ; ",
                "'\"raftnsRead\":\"42\",\"raftnsPatience\":\"0\"';                    false; 42; 0;   ; ",
                "'\"raftnsTag\":\"aBc-_\",\"raftnsEpoch\":\"9\"';                     false; 0; 1000; aBc-_; 9"
            })
    void anExtendedRequestCarriesItsFreshnessTagAndEpoch(
            String fields, boolean linearizable, long index, long timeoutMillis, String tag, Long epoch)
            throws FrameException {
        Frame frame = extended(fields);

        assertThat(RequestDecoder.header(frame.header()).extensions())
                .isEqualTo(new Extensions(
                        new ReadFreshness(linearizable, index, Duration.ofMillis(timeoutMillis)),
                        tag,
                        epoch == null ? null : new Epoch(epoch),
                        null));
        assertThat(RequestDecoder.request(frame)).isInstanceOf(LookupRouteRequest.class);
    }

    @Test
    void anExtendedRequestMaySayHowManyTopicsItsBrokerHoldsAndWhichRegistrationItCloses() throws FrameException {
        Frame frame = extended("\"raftnsTopics\":\"0\",\"raftnsTimestamp\":\"1700000000000\"");

        assertThat(RequestDecoder.header(frame.header()).extensions())
                .isEqualTo(new Extensions(ReadFreshness.LOCAL, null, null, null, 0L, 1_700_000_000_000L));
    }

    @Test
    void anExtendedRequestMayNameItsCluster() throws FrameException {
        Frame frame = extended("\"raftnsCluster\":\"c-1\"");

        assertThat(RequestDecoder.header(frame.header()).extensions().cluster()).isEqualTo("c-1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "raftnsRead;     soon; raftnsRead is 'soon', expected a decimal number",
                "raftnsRead;     -1;   raftnsRead is -1, expected 0 or more",
                "raftnsEpoch;    new;  raftnsEpoch is 'new', expected a decimal number",
                "raftnsTopics;   -1;   raftnsTopics is -1, expected 0 or more",
                "raftnsTimestamp; now; raftnsTimestamp is 'now', expected a decimal number",
                "raftnsEpoch;    0;    raftnsEpoch is 0, expected 1 or more"
            })
    void anUnreadableExtensionIsNamedAndIsIgnoredInAStockRequest(String name, String value, String problem)
            throws FrameException {
        String field = "\"" + name + "\":\"" + value + "\"";
        Frame frame = extended(field);

        assertThat(RequestDecoder.request(frame)).isEqualTo(new InvalidRequest(105, problem));
        assertThat(RequestDecoder.header(frame.header()).extensions()).isEqualTo(Extensions.PLAIN);
        assertThat(lookup(479, "{\"topic\":\"T\"," + field + "}").topic()).isEqualTo(new TopicName("T"));
    }

    @Test
    void anEncodedFreshnessIsDecodedUnchanged() throws FrameException {
        for (ReadFreshness asked : List.of(
                ReadFreshness.LOCAL,
                ReadFreshness.linearizable(Duration.ofMillis(30)),
                ReadFreshness.atLeast(7, Duration.ofSeconds(2)))) {
            SortedMap<String, String> fields = new TreeMap<>();
            asked.addTo(fields);
            String text = fields.entrySet().stream()
                    .map(field -> "\"" + field.getKey() + "\":\"" + field.getValue() + "\"")
                    .collect(Collectors.joining(","));

            assertThat(RequestDecoder.header(extended(text).header())
                            .extensions()
                            .freshness())
                    .isEqualTo(asked);
        }
    }

    private static Frame extended(String fields) throws FrameException {
        return CapturedRegistration.frame(
                "{\"code\":105,\"version\":479,\"extFields\":{\"topic\":\"T\",\"raftns\":\"1\""
                        + (fields.isEmpty() ? "" : "," + fields) + "}}",
                "");
    }

    private static LookupRouteRequest lookup(int version, String fields) throws FrameException {
        return (LookupRouteRequest) RequestDecoder.request(CapturedRegistration.frame(
                "{\"code\":105,\"version\":" + version + ",\"extFields\":" + fields + "}", ""));
    }

    private static Request decode(int code, String fields, String body) throws FrameException {
        return RequestDecoder.request(CapturedRegistration.frame(
                "{\"code\":" + code + ",\"version\":479,\"extFields\":" + fields + "}", body));
    }
}
