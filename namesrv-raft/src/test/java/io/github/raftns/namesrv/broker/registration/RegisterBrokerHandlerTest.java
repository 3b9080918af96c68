package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.ReportedTopic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RegisterBrokerHandlerTest {
    private static final Response SUCCESS = Response.ok(new TreeMap<>(), EncodedBody.EMPTY);

    private final TestNode node = new TestNode();

    @Test
    void aNewBrokerIsLoggedAndAnsweredWithEmptyExtFieldsAndNoBody() {
        RecordedCall call = node.register(broker("b").with("t1"));

        assertThat(call.answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().topicCount()).isEqualTo(1);
        assertThat(results("changed")).isEqualTo(1);
        assertThat(heardAge("b")).isZero();
    }

    @Test
    void repeatsAreRecognisedByTheirBytesThoughTheStampInThemChanges() {
        node.register(broker("b").with("t1", "t2"));
        for (int stamp = 1; stamp <= 10; stamp++) {
            RecordedCall call = node.ask(TestNode.request(broker("b").with("t1", "t2"), 1_000 + stamp));
            assertThat(call.answer()).isEqualTo(SUCCESS);
        }

        assertThat(node.log.entries()).hasSize(1);
        assertThat(results("renewal_parsed")).isZero();
        assertThat(results("renewal_recognised")).isEqualTo(10);
    }

    @Test
    void aRecognisedRenewalIsAHeartbeatAndNeedsNoWorkerAndNoPermit() {
        TestNode small = new TestNode(new AdmissionLimits(1, 1 << 20, 1, 1, 1, 1));
        small.register(broker("b"));
        small.register(broker("b"));
        small.workers.pause();
        small.register(broker("other")); // takes the only permit
        small.time.advance(Duration.ofSeconds(3));

        assertThat(small.register(broker("b")).answer()).isEqualTo(SUCCESS);
        assertThat(small.liveness
                        .describe(broker("b").identity().key(), new Epoch(1))
                        .contactAgeMillis())
                .isZero();
    }

    @Test
    void formsThatAlternateAreParsedButWriteNothing() {
        Brokers whole = broker("b").with("t1", "t2", "t3", "t4");
        node.register(whole);
        Brokers[] forms = {whole, whole.with("t2"), whole.with("t1", "t2"), whole.with("t4", "t3"), whole.with()};
        for (int round = 0; round < 5; round++) {
            for (Brokers form : forms) {
                assertThat(node.register(form).answer()).isEqualTo(SUCCESS);
            }
        }

        assertThat(node.log.entries()).hasSize(1);
        assertThat(results("renewal_parsed")).isEqualTo(24);
        assertThat(results("renewal_recognised")).isEqualTo(1);
    }

    @Test
    void aRenewalIsParsedAgainWhenAnyRowOfItsBrokerNameChanges() {
        node.register(broker("b").with("t1"));
        node.register(broker("b").with("t1"));
        node.register(broker("b", 1)); // another replica of the name
        node.register(broker("b").with("t1"));

        assertThat(results("renewal_recognised")).isEqualTo(1);
        assertThat(results("renewal_parsed")).isEqualTo(1);
    }

    @Test
    void aBrokerThatLeftIsRegisteredAnewByTheSameBytes() {
        node.register(broker("b").with("t1"));
        node.register(broker("b").with("t1"));
        node.log.append(new UnregisterBroker(broker("b").identity(), new Epoch(1)));

        assertThat(node.register(broker("b").with("t1")).answer()).isEqualTo(SUCCESS);
        assertThat(replica("b").epoch()).isEqualTo(new Epoch(3));
    }

    @Test
    void anIncrementalReportIsLoggedWithThatTopicAndItsVersion() {
        node.register(broker("b").with("t1", "t2"));

        node.register(broker("b").versioned(2).with("t3"));

        assertThat(node.log.views().view().topicCount()).isEqualTo(3);
        assertThat(replica("b").dataVersion()).isEqualTo(Brokers.version(2));
    }

    @Test
    void theBodyIsCopiedBeforeTheHandlerReturns() {
        node.workers.pause();
        byte[] bytes = TestNode.body(broker("b").with("t1"), 0).getBytes(StandardCharsets.UTF_8);
        RegisterBrokerRequest like = TestNode.request(broker("b"), "", 0);
        RecordedCall call = node.ask(new RegisterBrokerRequest(
                like.broker(), like.haServerAddress(), 0, like.actingMaster(), null, false, 0, ByteBuffer.wrap(bytes)));
        Arrays.fill(bytes, (byte) 0); // the buffer goes to the next frame

        node.workers.resume();

        assertThat(call.answer()).isEqualTo(SUCCESS);
        assertThat(node.log.views().view().topicCount()).isEqualTo(1);
    }

    @Test
    void aSlaveIsToldItsMasterOfTheSameCluster() {
        node.register(broker("b"));

        Response first = node.register(broker("b", 1)).answer();
        Response renewal = node.register(broker("b", 1)).answer();

        assertThat(first.extFields())
                .isEqualTo(new TreeMap<>(Map.of("masterAddr", "b-0:10911", "haServerAddr", "b-0:10912")));
        assertThat(renewal).isEqualTo(first);
        assertThat(node.register(broker("b", 2).in("c2")).answer().extFields()).isEmpty();
        assertThat(node.register(broker("c", 1)).answer().extFields()).isEmpty();
    }

    /** It would ask again only after 30 s, and until then a synchronous master that has resumed fails its sends. */
    @Test
    void aSlaveIsToldOfAMasterThatMerelyHangs() {
        node.register(broker("b"));
        fence("b");

        assertThat(node.register(broker("b", 1)).answer().extFields()).containsEntry("masterAddr", "b-0:10911");
    }

    @Test
    void aSlaveIsNotToldOfAMasterThatSeemsGone() {
        node.register(broker("b"));
        node.log.append(
                new FenceBroker(broker("b").identity().key(), new Epoch(1), node.log.term(), FenceCause.SEEMS_GONE, 0));

        assertThat(node.register(broker("b", 1)).answer().extFields()).isEmpty();
    }

    @Test
    void aRegistrationThatWasKnownToAddNothingLiftsAFence() {
        for (int round = 0; round < 3; round++) {
            node.register(broker("b").with("t1"));
        }
        assertThat(results("renewal_recognised")).isEqualTo(2);

        fence("b");

        assertThat(node.register(broker("b").with("t1")).answer()).isEqualTo(SUCCESS);

        assertThat(isFenced("b")).isFalse();
        assertThat(node.log.entries()).as("registration, fence, registration").hasSize(3);
    }

    @Test
    void aVersionThatOnlyMovesLiftsAFenceToo() {
        for (int counter = 1; counter <= 5; counter++) {
            node.register(broker("b").with("t1").versioned(counter));
        }
        int entries = node.log.entries().size();
        node.register(broker("b").with("t1").versioned(6));
        assertThat(node.log.entries()).as("only the version grew").hasSize(entries);
        fence("b");

        node.register(broker("b").with("t1").versioned(7));

        assertThat(isFenced("b")).isFalse();
    }

    private void fence(String name) {
        node.log.append(new FenceBroker(
                broker(name).identity().key(), new Epoch(1), node.log.term(), FenceCause.MERELY_SILENT, 0));
        assertThat(isFenced(name)).isTrue();
    }

    private boolean isFenced(String name) {
        return node.log.views().view().replica(broker(name).identity().key()).isFenced();
    }

    @Test
    void aMasterWithoutHaAddressIsToldWithoutIt() {
        node.register(broker("b").ha(null));

        assertThat(node.register(broker("b", 1)).answer().extFields()).containsOnlyKeys("masterAddr");
    }

    @Test
    void aWrongChecksumIsAnsweredInStocksText() {
        Response answer = node.ask(TestNode.request(broker("b"), TestNode.body(broker("b"), 0), 12345))
                .answer();

        assertThat(answer)
                .isEqualTo(
                        new Response(ResponseCode.SYSTEM_ERROR, "crc32 not match", new TreeMap<>(), EncodedBody.EMPTY));
        assertThat(results("refused")).isEqualTo(1);
        assertThat(node.log.entries()).isEmpty();
    }

    @Test
    void anUnreadableBodyIsAnsweredWithWhatIsWrong() {
        Response answer = node.ask(TestNode.request(broker("b"), "{\"topicConfigSerializeWrapper\":", 0))
                .answer();

        assertThat(answer.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(answer.remark())
                .startsWith("Failed to decode RegisterBrokerBody, ")
                .hasSizeGreaterThan(50);
    }

    @Test
    void aRefusedRegistrationSaysWhy() {
        node.register(broker("b").versioned(new DataVersion(2, 0, 0)));

        Response answer = node.register(broker("b").at("elsewhere:1").versioned(new DataVersion(1, 0, 0)))
                .answer();

        assertThat(answer.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(answer.remark()).contains("newer state version", "b-0:10911");
        assertThat(results("refused")).isEqualTo(1);
    }

    @Test
    void aTakenNameIsRefusedAtEveryRepeatAndNeverKnownToAddNothing() {
        node.register(broker("b").with("t1"));
        node.log.append(strictNames(true));
        Brokers claimant = broker("b").at("elsewhere:1").with("t1");

        for (int repeat = 1; repeat <= 3; repeat++) {
            Response answer = node.register(claimant).answer();

            assertThat(answer.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
            assertThat(answer.remark()).contains("another broker has this name", "b-0:10911", "elsewhere:1");
            assertThat(results("refused")).isEqualTo(repeat);
            assertThat(node.register(broker("b").with("t1")).answer()).isEqualTo(SUCCESS);
        }

        assertThat(node.log.entries()).hasSize(2);
        assertThat(node.count("raftns.broker.conflicts", "result", "refused")).isEqualTo(1);
        assertThat(results("renewal_parsed")).isZero();
        assertThat(results("renewal_recognised")).as("of the holder").isEqualTo(3);
    }

    @Test
    void aRenewalIsStillRecognizedAndValidWhenNamesBecomeStrict() {
        node.register(broker("b").with("t1"));
        Brokers shares = broker("b", 1).in("c2");
        node.register(shares);
        node.register(shares);

        node.log.append(strictNames(true));

        assertThat(node.register(shares).answer().code()).isEqualTo(ResponseCode.SUCCESS);
        assertThat(node.log.append(new RegisterBroker(shares.registration(), null, true, 0)))
                .as("the machine says so too")
                .isInstanceOf(Outcome.Applied.class);
        assertThat(results("renewal_recognised")).isEqualTo(2);
    }

    private static ChangeSettings strictNames(boolean on) {
        return new ChangeSettings(
                new TreeMap<>(Collections.singletonMap(ClusterSetting.STRICT_BROKER_NAMES, on)), false);
    }

    @Test
    void fullWorkersAndAFullAdmissionLimitAreBusy() {
        node.workers.full(true);
        assertThat(node.register(broker("b")).answer()).isEqualTo(OutcomeReply.overloaded());

        TestNode small = new TestNode(new AdmissionLimits(1, 1 << 20, 1, 1, 1, 1));
        small.workers.pause();
        small.register(broker("b"));
        assertThat(small.register(broker("c")).answer()).isEqualTo(OutcomeReply.overloaded());
        small.workers.resume();
        assertThat(small.register(broker("c")).answer()).isEqualTo(SUCCESS);
        assertThat(small.count("raftns.sheds", "lane", "registration")).isEqualTo(1);
    }

    @Test
    void aTableThatHasNoMemoryNowIsBusyAndOneThatNeverWillIsTooLarge() {
        Brokers table = broker("b").with(names(100, 4));
        int body = HeapBytes.REQUEST
                + TestNode.request(table, 0).retainedBytes()
                + TestNode.body(table, 0).length();
        TestNode crowded = new TestNode(new AdmissionLimits(8, 4L * body, 1, 1, 1, 1));
        crowded.workers.pause();
        List<RecordedCall> calls = Stream.of("b", "c", "d", "e")
                .map(name -> crowded.register(broker(name).with(names(100, 4))))
                .toList();
        crowded.workers.resume();

        assertThat(calls.get(0).answer()).isEqualTo(OutcomeReply.overloaded());
        assertThat(calls.get(3).answer()).isEqualTo(SUCCESS);

        Response never = new TestNode(new AdmissionLimits(8, body, 1, 1, 1, 1))
                .register(table)
                .answer();
        assertThat(never.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(never.remark()).startsWith("refused, it is too large");
    }

    @Test
    void aParsedBodyHoldsNoMemoryWhileItsTableWaitsForTheLog() {
        int body = TestNode.body(broker("b0").with(names(500, 4)), 0).length();
        TestNode small = new TestNode(new AdmissionLimits(8, 4L * body, 1, 1, 1, 1));
        small.log.pause();

        List<RecordedCall> calls = IntStream.range(0, 6)
                .mapToObj(i -> small.register(broker("b" + i).with(names(500, 4))))
                .toList();
        small.log.resume();

        assertThat(calls).allSatisfy(call -> assertThat(call.answer()).isEqualTo(SUCCESS));
    }

    @Test
    void aTableTooLargeForOneEntryIsRefusedAlikeByLeaderAndFollower() {
        Request tooLarge = TestNode.request(broker("b").with(names(32_000, 500)), 0);

        Response ofLeader = node.ask(tooLarge).answer();
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        RecordedCall atFollower = node.ask(tooLarge);
        node.forwarder.forwarded().get(0).word().complete(new Outcome.Refused(Refusal.BODY_REQUIRED, "to the offer"));

        assertThat(atFollower.answer()).isEqualTo(ofLeader);
        assertThat(node.forwarder.forwarded()).hasSize(1);
        assertThat(ofLeader.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(ofLeader.remark()).contains("too large", "32000 topics", "enableSplitRegistration");
        assertThat(RegistrationSubmitter.TOPIC_BYTES_MAX).isLessThan(ReplicationLimits.DEFAULT.entryBytesMax());
    }

    @Test
    void oneChangedTopicOfTenThousandIsALogEntryOfUnderAKilobyte() {
        List<ReportedTopic> topics = new ArrayList<>(Brokers.topics(names(10_000, 20)));
        node.register(broker("b").with(topics));
        topics.set(7, Brokers.topic(topics.get(7).name().value(), 16));

        node.register(broker("b").versioned(2).with(topics));

        assertThat(node.log.entries()).hasSize(2);
        assertThat(CommandCodec.encode(node.log.entries().get(1))).hasSizeLessThan(1_000);
    }

    private static String[] names(int count, int length) {
        return IntStream.range(0, count).mapToObj(i -> "t".repeat(length) + i).toArray(String[]::new);
    }

    @Test
    void everyEndGivesThePermitBack() {
        TestNode small = new TestNode(new AdmissionLimits(1, 1 << 20, 1, 1, 1, 1));
        small.register(broker("b"));
        small.register(broker("b"));
        small.ask(TestNode.request(broker("b"), "nonsense", 0));
        small.workers.full(true);
        small.register(broker("c"));
        small.workers.full(false);
        small.log.answerNextWith(new Outcome.Overloaded("queue"));
        small.register(broker("c"));

        assertThat(small.register(broker("c")).answer()).isEqualTo(SUCCESS);
    }

    @Test
    void aRegistrationWaitsThroughAnElection() {
        node.leadership.publish(Nodes.noLeader(1));
        RecordedCall call = node.register(broker("b").with("t1"));
        node.time.advance(Duration.ofMillis(4_800));
        assertThat(call.isAnswered()).isFalse();

        node.leadership.publish(Nodes.leads(Nodes.N1, 2));

        assertThat(call.answer()).isEqualTo(SUCCESS);
    }

    @Test
    void withoutALeaderItFailsAfterTheTimeoutAndSaysSo() {
        node.leadership.publish(Nodes.noLeader(1));
        RecordedCall call = node.register(broker("b"));
        node.time.advance(Duration.ofSeconds(5));

        assertThat(call.answer())
                .isEqualTo(Response.error(ResponseCode.SYSTEM_BUSY, "no leader is known, nothing was changed"));
        assertThat(results("failed")).isEqualTo(1);
    }

    @Test
    void renewalsAreRecognisedForASecondAfterTheLeaderHasGone() {
        node.register(broker("b").with("t1"));
        node.register(broker("b").with("t1"));
        node.leadership.publish(Nodes.noLeader(2));
        node.leaderAgeMillis = 1_000;

        assertThat(node.register(broker("b").with("t1")).answer()).isEqualTo(SUCCESS);
    }

    @Test
    void aNodeThatLagsBehindItsLeaderAsksItAboutRenewals() {
        node.register(broker("b").with("t1"));
        node.register(broker("b").with("t1"));
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        node.leaderAgeMillis = 1_001;
        RecordedCall call = node.register(broker("b").with("t1"));
        assertThat(call.isAnswered()).isFalse();

        // the broker had gone; this node did not know
        node.log.append(new UnregisterBroker(broker("b").identity(), new Epoch(1)));
        Brokers comesBack = broker("b").with("t1").filters(FilterServers.of(List.of()));
        node.log.append(new RegisterBroker(comesBack.registration(), null, true, 0));
        node.forwarder.forwarded().get(0).word().complete(new Outcome.Applied(new LogIndex(3), 0));

        assertThat(call.answer()).isEqualTo(SUCCESS);
        node.leaderAgeMillis = 1_000;
        assertThat(node.register(broker("b").with("t1")).answer()).isEqualTo(SUCCESS);
        assertThat(node.forwarder.forwarded()).hasSize(1);
    }

    @Test
    void aFollowerForwardsAChangeAndAnswersWhenItIsApplied() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
        RecordedCall call = node.register(broker("b").with("t1"));
        assertThat(call.isAnswered()).isFalse();

        node.forwarder.forwarded().get(0).word().complete(new Outcome.Applied(new LogIndex(1), 0));

        assertThat(call.answer()).isEqualTo(SUCCESS);
    }

    @Test
    void anExtendedReplyNamesTheIndexThatShowsTheChange() {
        Response answer = node.askExtended(TestNode.request(broker("b"), 0)).answer();

        assertThat(answer.extFields())
                .containsEntry("raftnsIndex", "1")
                .containsEntry("raftnsNode", "n1")
                .containsEntry("raftnsTerm", "1")
                .containsEntry("raftnsAge", "0")
                .containsEntry("raftnsLeader", "n1@127.0.0.1:9877");
    }

    @Test
    void manyFormsOfOneBrokerStayWithinTheirLimit() {
        String[] names = IntStream.range(0, 200).mapToObj(i -> "t" + i).toArray(String[]::new);
        node.register(broker("b").with(names));
        for (String name : names) {
            node.register(broker("b").with(name));
        }
        assertThat(results("renewal_parsed")).isEqualTo(200);

        node.register(broker("b").with("t199"));
        node.register(broker("b").with("t0"));

        assertThat(results("renewal_recognised")).isEqualTo(1);
        assertThat(results("renewal_parsed")).isEqualTo(201);
    }

    private ReplicaRecord replica(String name) {
        BrokerKey key = broker(name).identity().key();
        return node.log.views().view().replica(key);
    }

    private long heardAge(String name) {
        return node.liveness
                .describe(broker(name).identity().key(), replica(name).epoch())
                .contactAgeMillis();
    }

    private double results(String result) {
        return node.count("raftns.registrations", "result", result);
    }
}
