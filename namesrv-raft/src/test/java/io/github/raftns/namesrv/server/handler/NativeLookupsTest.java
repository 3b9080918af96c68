package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.request.health.EventLoopLagMonitor;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicAnswer;
import io.github.raftns.rpc.wire.TopicAnswers;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NativeLookupsTest {
    private static final Duration LATE = EventLoopLagMonitor.LONG.plusMillis(1);

    private final TestNode node = new TestNode();

    @Test
    void aLookupWithTheCurrentTagGetsNotChangedWithoutABody() {
        node.register(broker("b").with("t1"));
        Response first = lookUp("t1", null);
        String tag = first.extFields().get(ExtensionFields.TAG);
        assertThat(first.code()).isZero();
        assertThat(first.body()).isEqualTo(route("t1"));

        Response second = lookUp("t1", tag);

        assertThat(second.code()).isEqualTo(ResponseCode.NOT_CHANGED);
        assertThat(second.body().isEmpty()).isTrue();
        assertThat(second.extFields()).containsEntry(ExtensionFields.TAG, tag).containsKey(ExtensionFields.INDEX);
        assertThat(node.count("raftns.lookups", "result", "not_changed")).isEqualTo(1);

        node.register(broker("b").with("t1", "t2").versioned(2));
        assertThat(lookUp("t1", tag).code()).as("another topic has changed").isEqualTo(ResponseCode.NOT_CHANGED);
        node.register(broker("d").with("t1"));
        Response changed = lookUp("t1", tag);
        assertThat(changed.code()).isZero();
        assertThat(changed.extFields().get(ExtensionFields.TAG)).isNotEqualTo(tag);
        assertThat(changed.body()).isEqualTo(route("t1"));
    }

    /** Its address may have been another cluster's when the client last looked. */
    @Test
    void aLookupForAnotherClusterIsRefused() {
        node.register(broker("b").with("t1"));
        LookupRouteRequest question = new LookupRouteRequest(new TopicName("t1"), true, null);

        assertThat(node.ask(question, new Extensions(ReadFreshness.LOCAL, null, null, "another"))
                        .answer()
                        .code())
                .isEqualTo(ResponseCode.OTHER_CLUSTER);
        assertThat(node.ask(
                                question,
                                new Extensions(
                                        ReadFreshness.LOCAL,
                                        null,
                                        null,
                                        TestNode.HISTORY.id().toString()))
                        .answer()
                        .code())
                .isZero();
    }

    @Test
    void aRouteHasOneTagInBothDialectsAndNoneInAZone() {
        node.register(broker("b").with("t1"));
        String tag = lookUp("t1", null).extFields().get(ExtensionFields.TAG);

        assertThat(node.askExtended(new LookupRouteRequest(new TopicName("t1"), false, null))
                        .answer()
                        .extFields())
                .containsEntry(ExtensionFields.TAG, tag);
        Response zoned = node.ask(new LookupRouteRequest(new TopicName("t1"), true, "east"), tagged(tag))
                .answer();
        assertThat(zoned.code()).isZero();
        assertThat(zoned.extFields()).doesNotContainKey(ExtensionFields.TAG);
    }

    /** A stock client would be parked and then disconnected; a native one tries another node at once. */
    @Test
    void anUnknownTopicIsSaidToBeNoneOnlyByANodeThatIsSure() {
        assertThat(lookUp("t9", null).code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);

        node.leaderAgeMillis = 10_001;
        assertThat(lookUp("t9", null).code()).isEqualTo(ResponseCode.BEHIND);
        assertThat(node.count("raftns.lookups", "result", "unsure")).isEqualTo(1);

        Extensions linearizable = new Extensions(ReadFreshness.linearizable(Duration.ofSeconds(1)), null, null, null);
        assertThat(node.ask(new LookupRouteRequest(new TopicName("t9"), true, null), linearizable)
                        .answer()
                        .code())
                .as("a majority has just been heard")
                .isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    void onALoopThatIsLateNativeLookupsAreSentAwayAndStockOnesAnswered() {
        node.register(broker("b").with("t1"));
        node.loop.pause();
        node.eventLoopLag.sample();
        node.time.advance(LATE);
        node.loop.resume();

        assertThat(lookUp("t1", null)).satisfies(NativeLookupsTest::isBusy);
        assertThat(ask(question("t1")).answer()).satisfies(NativeLookupsTest::isBusy);
        assertThat(node.ask(new LookupRouteRequest(new TopicName("t1"), true, null))
                        .answer()
                        .code())
                .isZero();
        assertThat(node.count("raftns.sheds", "lane", "read")).isEqualTo(2);

        node.eventLoopLag.sample();
        assertThat(lookUp("t1", null).code()).as("the loop is in time again").isZero();
    }

    @Test
    void manyTopicsAreAnsweredInTheirOrderWithTheBytesAndTagsOfSingleLookups() throws InvalidProtocolBufferException {
        node.register(broker("b").with("t1", "t2", "t3"));
        String known = node.log.views().view().routeTag(new TopicName("t2"));

        List<TopicAnswer> answers = answers(ask(question("t1"), question("t2", known), question("t9"), question(" ")));

        assertThat(answers)
                .containsExactly(
                        TopicAnswer.newBuilder()
                                .setTag(node.log.views().view().routeTag(new TopicName("t1")))
                                .setRoute(ByteString.copyFrom(route("t1").buffer()))
                                .build(),
                        TopicAnswer.newBuilder()
                                .setCode(ResponseCode.NOT_CHANGED)
                                .setTag(known)
                                .build(),
                        TopicAnswer.newBuilder()
                                .setCode(ResponseCode.TOPIC_NOT_EXIST)
                                .build(),
                        TopicAnswer.newBuilder()
                                .setCode(ResponseCode.TOPIC_NOT_EXIST)
                                .build());
    }

    @Test
    void aNodeThatIsNotSureSaysSoOfTheTopicsItDoesNotKnow() throws InvalidProtocolBufferException {
        node.register(broker("b").with("t1"));
        node.leaderAgeMillis = -1;

        assertThat(answers(ask(question("t1"), question("t9"), question(""))))
                .extracting(TopicAnswer::getCode)
                .containsExactly(0, ResponseCode.BEHIND, ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    void anAnswerEndsBeforeItGrowsTooLongAndTheRestCanBeAskedFor() throws InvalidProtocolBufferException {
        // many brokers with long names make a long route
        List<String> names =
                IntStream.range(0, 5).mapToObj(number -> "t" + number).toList();
        for (int number = 0; number < 600; number++) {
            node.register(broker("b".repeat(400) + number).with(names.toArray(String[]::new)));
        }
        int routeBytes = route("t0").length();
        assertThat(routeBytes).isBetween(NativeLookups.ROUTE_BYTES_MAX / 4, NativeLookups.ROUTE_BYTES_MAX);

        List<String> rest = new ArrayList<>(names);
        int rounds = 0;
        while (!rest.isEmpty()) {
            Response answer = ask(rest.stream().map(NativeLookupsTest::question).toArray(TopicQuestion[]::new))
                    .answer();
            assertThat(answer.body().length()).isLessThan(NativeLookups.ROUTE_BYTES_MAX + 1_000);
            List<TopicAnswer> answers =
                    TopicAnswers.parseFrom(answer.body().buffer()).getAnswersList();
            assertThat(answers)
                    .isNotEmpty()
                    .allSatisfy(each -> assertThat(each.getRoute().size()).isEqualTo(routeBytes));
            rest.subList(0, answers.size()).clear();
            rounds++;
        }
        assertThat(rounds).isGreaterThan(1);
    }

    @Test
    void noMoreTopicsAreAnsweredAtOnceThanTheLimit() throws InvalidProtocolBufferException {
        TopicQuestion[] questions = IntStream.range(0, NativeLookups.TOPICS_MAX + 1)
                .mapToObj(number -> question("t" + number))
                .toArray(TopicQuestion[]::new);

        assertThat(answers(ask(questions))).hasSize(NativeLookups.TOPICS_MAX);
    }

    @Test
    void aLargeRequestGoesToAWorkerAndIsAnsweredFromTheStateThen() throws InvalidProtocolBufferException {
        node.workers.pause();
        RecordedCall call = ask(manyWith("t1"));
        assertThat(call.isAnswered()).isFalse();
        node.log.append(new RegisterBroker(broker("b").with("t1").registration(), null, true, 0));
        node.workers.resume();

        assertThat(answers(call).get(0).getCode()).isZero();
    }

    @Test
    void aLargeRequestThatWaitedTooLongOrFindsNoPermitIsSentElsewhere() {
        TestNode small = new TestNode(new AdmissionLimits(1, 1, 1, 1, 1, 1));
        small.workers.pause();
        RecordedCall old = small.askExtended(request(manyWith("t1")));
        assertThat(small.askExtended(request(manyWith("t1"))).answer()).satisfies(NativeLookupsTest::isBusy);
        small.time.advance(LATE);
        small.workers.resume();

        assertThat(old.answer()).satisfies(NativeLookupsTest::isBusy);
        assertThat(small.askExtended(request(manyWith("t1"))).answer().code()).isZero();
    }

    @Test
    void aMalformedBodyIsRefused() {
        EncodedBody broken = EncodedBody.owning(new byte[] {10, 9, 1});

        assertThat(node.ask(new NativeRequest(RequestCode.LOOKUP_TOPICS, broken))
                        .answer()
                        .code())
                .isEqualTo(ResponseCode.SYSTEM_ERROR);
    }

    private static void isBusy(Response response) {
        assertThat(response.code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    private EncodedBody route(String topic) {
        return node.log.views().view().route(new TopicName(topic), true, null).orElseThrow();
    }

    private Response lookUp(String topic, String tag) {
        return node.ask(new LookupRouteRequest(new TopicName(topic), true, null), tagged(tag))
                .answer();
    }

    private static Extensions tagged(String tag) {
        return new Extensions(ReadFreshness.LOCAL, tag, null, null);
    }

    private RecordedCall ask(TopicQuestion... questions) {
        return node.askExtended(request(questions));
    }

    private static NativeRequest request(TopicQuestion... questions) {
        LookupTopics body =
                LookupTopics.newBuilder().addAllTopics(List.of(questions)).build();
        return new NativeRequest(RequestCode.LOOKUP_TOPICS, EncodedBody.owning(body.toByteArray()));
    }

    private static List<TopicAnswer> answers(RecordedCall call) throws InvalidProtocolBufferException {
        assertThat(call.answer().code()).isZero();
        return TopicAnswers.parseFrom(call.answer().body().buffer()).getAnswersList();
    }

    private static TopicQuestion question(String topic) {
        return question(topic, "");
    }

    private static TopicQuestion question(String topic, String tag) {
        return TopicQuestion.newBuilder().setTopic(topic).setTag(tag).build();
    }

    /** Names the topic and enough others for the request to go to a worker. */
    private static TopicQuestion[] manyWith(String topic) {
        return IntStream.range(0, NativeLookups.INLINE_BYTES_MAX / 4)
                .mapToObj(number -> question(number == 0 ? topic : "o" + number))
                .toArray(TopicQuestion[]::new);
    }
}
