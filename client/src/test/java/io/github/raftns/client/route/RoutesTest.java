package io.github.raftns.client.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.client.testing.ScriptedRoutes;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoutesTest {
    private final Scene scene = Scene.started();
    private final ScriptedRoutes script = new ScriptedRoutes();
    private final Routes routes = new Routes(scene.calls, scene.time, 1 << 20);

    RoutesTest() {
        scene.nodes.forEach(node -> node.script = script);
        script.brokers.put("T", "broker-a");
    }

    @Test
    void routeIsReadAndComesAsTheNodeSaidItToo() {
        Answer<Optional<Route>> answer = lookUp("T").join();
        Route route = answer.value().orElseThrow();
        assertThat(route.groups().get(0).name().value()).isEqualTo("broker-a");
        assertThat(route.queues().get(0).writeQueues()).isEqualTo(4);
        assertThat(route.json()).isEqualTo(EncodedBody.utf8(ScriptedRoutes.json("broker-a")));
        assertThat(answer.isKept()).isFalse();
        assertThat(answer.stamp().index()).isEqualTo(new LogIndex(10));
    }

    @Test
    void routeThatHasNotChangedCostsAHeader() {
        Route first = lookUp("T").join().value().orElseThrow();
        scene.nodes.forEach(node -> node.index = 25);
        Answer<Optional<Route>> again = lookUp("T").join();
        assertThat(again.value().orElseThrow()).isSameAs(first);
        assertThat(again.stamp().index()).isEqualTo(new LogIndex(25));

        script.brokers.put("T", "broker-b");
        assertThat(lookUp("T")
                        .join()
                        .value()
                        .orElseThrow()
                        .queues()
                        .get(0)
                        .broker()
                        .value())
                .isEqualTo("broker-b");
    }

    @Test
    void topicThatIsGoneIsForgotten() {
        lookUp("T").join();
        script.brokers.clear();
        assertThat(lookUp("T").join().value()).isEmpty();
        silence();
        CompletableFuture<Answer<Optional<Route>>> later = lookUp("T");
        scene.advance(3_000);
        assertFails(later, Reason.NO_ANSWER);
    }

    // --- nodes that are behind

    /** The leader hangs before it has told the others how far it had come. Until the next one is elected nobody catches up. */
    @Test
    void routeThatHasNotChangedIsToldByNodesThatAreBehind() {
        ScriptedNode home = home();
        home.index = 20;
        Route known = lookUp("T").join().value().orElseThrow();
        home.refusing = true;
        scene.net.cut(home);
        CompletableFuture<Answer<Optional<Route>>> lookup = lookUp("T");
        assertThat(lookup).isCompleted();
        Answer<Optional<Route>> answer = lookup.join();
        assertThat(answer.isKept()).isFalse();
        assertThat(answer.value()).containsSame(known);
        assertThat(answer.stamp().index()).isEqualTo(new LogIndex(10));
    }

    /** It may be the one that was before. */
    @Test
    void anotherRouteIsNotBelievedOfANodeThatIsBehind() {
        ScriptedNode home = home();
        ScriptedRoutes newer = new ScriptedRoutes();
        newer.brokers.put("T", "broker-b");
        home.index = 20;
        home.script = newer;
        Route known = lookUp("T").join().value().orElseThrow();
        home.refusing = true;
        scene.net.cut(home);
        CompletableFuture<Answer<Optional<Route>>> lookup = lookUp("T");
        scene.advance(500);
        assertThat(lookup).isNotDone();
        scene.others(home).forEach(node -> {
            node.index = 20;
            node.script = newer;
        });
        scene.advance(300);
        assertThat(lookup).isCompleted();
        assertThat(lookup.join().value()).containsSame(known);
    }

    @Test
    void changeOfOnesOwnIsWaitedFor() {
        ScriptedNode home = home();
        ScriptedNode leader = leaderBeside(home);
        lookUp("T").join();
        leader.index = 20;
        scene.calls
                .call(Call.write(RequestCode.REGISTER_TOPIC, Scene.TIMEOUT).with("topic", "T"))
                .join();
        assertThat(lookUp("T").join().stamp().index()).isEqualTo(new LogIndex(20));
    }

    /** A leader whose words come late tells its client of a change before the others know that it is made. */
    @Test
    void changeOfOtherTopicsIsNotWaitedFor() {
        script.brokers.put("U", "broker-a");
        ScriptedNode home = home();
        ScriptedNode leader = leaderBeside(home);
        lookUp("T").join();
        lookUp("U").join();
        leader.index = 20;
        scene.calls
                .call(Call.write(RequestCode.REGISTER_TOPIC, Scene.TIMEOUT).with("topic", "U"))
                .join();
        assertThat(lookUp("T").join().stamp().index()).isEqualTo(new LogIndex(10));
        assertThat(lookUp("U").join().stamp().index()).isEqualTo(new LogIndex(20));
    }

    private ScriptedNode leaderBeside(ScriptedNode home) {
        ScriptedNode leader = scene.others(home).get(0);
        scene.nodes.forEach(node -> {
            node.term = 4;
            node.follow(leader);
        });
        return leader;
    }

    private ScriptedNode home() {
        lookUp("T").join();
        return scene.nodes.stream()
                .filter(node -> !node.requests.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void lookupThatIsCancelledIsGivenUp() {
        lookUp("T").join();
        silence();
        for (int i = 0; i < Scene.CALLS_MAX / 2; i++) {
            lookUp("T").cancel(false);
            routes.lookUp(List.of(new TopicName("T")), Freshness.seen(), Scene.TIMEOUT)
                    .cancel(false);
        }
        scene.advance(200);
        assertThat(scene.calls.call(Call.read(RequestCode.ALL_TOPICS, Freshness.local(), Scene.TIMEOUT)))
                .as("there is room for more")
                .isNotCompletedExceptionally();
    }

    // --- when nobody answers

    /** The leader acknowledges the deletion and is gone before the others hear of it. */
    @Test
    void routeFromBeforeAChangeOfOnesOwnIsNoAnswer() {
        ScriptedNode leader = leaderBeside(home());
        lookUp("T").join();
        script.brokers.put("U", "broker-a");
        lookUp("U").join();
        leader.index = 20;
        scene.calls
                .call(Call.write(RequestCode.DELETE_TOPIC, Scene.TIMEOUT).with("topic", "T"))
                .join();
        leader.refusing = true;
        scene.net.cut(leader);

        CompletableFuture<Answer<Optional<Route>>> lookup = lookUp("T");
        CompletableFuture<?> many = routes.lookUp(List.of(new TopicName("T")), Freshness.seen(), Scene.TIMEOUT);
        silence();
        CompletableFuture<Answer<Optional<Route>>> other = lookUp("U");
        scene.advance(Scene.TIMEOUT.toMillis());

        assertThat(other.join().isKept()).as("it was not changed").isTrue();
        assertFails(lookup, Reason.NO_ANSWER);
        assertThat(many).isCompletedExceptionally();
    }

    @Test
    void lastKnownRouteServesWhileNobodyAnswersAndSaysHowOldItIs() {
        Route known = lookUp("T").join().value().orElseThrow();
        scene.advance(60_000);
        silence();
        CompletableFuture<Answer<Optional<Route>>> lookup = lookUp("T");
        scene.advance(999);
        assertThat(lookup).isNotDone();
        scene.advance(1);
        Answer<Optional<Route>> answer = lookup.join();
        assertThat(answer.value()).contains(known);
        assertThat(answer.isKept()).isTrue();
        assertThat(answer.kept()).isEqualTo(Duration.ofSeconds(61));
        assertThat(answer.age()).isGreaterThanOrEqualTo(Duration.ofSeconds(61));
        assertThat(routes.served()).isEqualTo(1);
        assertThat(routes.keptFor()).isEqualTo(Duration.ofSeconds(61));

        scene.nodes.forEach(ScriptedNode::behave);
        scene.nodes.forEach(node -> node.script = script);
        scene.advance(10_000);
        assertThat(lookUp("T").join().isKept()).isFalse();
        assertThat(routes.keptFor()).isZero();
    }

    @Test
    void aCachedRouteDoesNotAnswerALookupThatNeedsANewerOne() {
        lookUp("T").join();
        silence();
        CompletableFuture<?> newer =
                routes.lookUp(new TopicName("T"), Freshness.atLeast(new LogIndex(11)), Scene.TIMEOUT);
        CompletableFuture<?> all = routes.lookUp(new TopicName("T"), Freshness.linearizable(), Scene.TIMEOUT);
        CompletableFuture<?> enough =
                routes.lookUp(new TopicName("T"), Freshness.atLeast(new LogIndex(10)), Scene.TIMEOUT);
        scene.advance(3_000);
        assertFails(newer, Reason.NO_ANSWER);
        assertFails(all, Reason.NO_ANSWER);
        assertThat(enough).isCompleted();
    }

    @Test
    void refusalIsNotHiddenByAnOldRoute() {
        lookUp("T").join();
        scene.nodes.forEach(node -> node.answer(ResponseCode.NO_PERMISSION, "not for you"));
        assertFails(lookUp("T"), Reason.REFUSED);
    }

    @Test
    void refusalNamesTheNodeAndWhatItSaid() {
        scene.nodes.forEach(node -> node.answer(ResponseCode.NO_PERMISSION, "not for you"));
        assertThatThrownBy(() -> lookUp("T").join())
                .cause()
                .isInstanceOfSatisfying(
                        NameServerException.class,
                        failure -> assertThat(failure.attempts())
                                .singleElement()
                                .satisfies(attempt -> {
                                    assertThat(scene.nodes)
                                            .extracting(node -> node.address)
                                            .contains(attempt.node());
                                    assertThat(attempt.outcome()).contains("not for you");
                                }));
    }

    @Test
    void answerThatCannotBeReadFails() {
        scene.nodes.forEach(node -> node.script = request -> Response.ok(EncodedBody.utf8("[]")));
        assertThatThrownBy(() -> lookUp("T").join()).hasMessageContaining("topic route: expected an object");
    }

    // --- many topics

    @Test
    void manyTopicsTakeOneRoundTrip() {
        IntStream.range(0, 300).forEach(i -> script.brokers.put("T" + i, "b" + i));
        String[] topics = IntStream.range(0, 400).mapToObj(i -> "T" + i).toArray(String[]::new);
        SortedMap<String, Route> found = lookUpAll(topics).join().value();
        assertThat(found).hasSize(300);
        assertThat(found.get("T7").queues().get(0).broker().value()).isEqualTo("b7");
        assertThat(requests()).hasSize(1);

        SortedMap<String, Route> again = lookUpAll(topics).join().value();
        assertThat(again.get("T7")).isSameAs(found.get("T7"));
        assertThat(requests()).hasSize(2);
    }

    @Test
    void topicsThatDoNotFitIntoOneReplyAreRequestedAgain() {
        IntStream.range(0, 2_500).forEach(i -> script.brokers.put("T" + i, "b" + i));
        script.answersMax = 400;
        Answer<SortedMap<String, Route>> all = lookUpAll(
                        IntStream.range(0, 2_500).mapToObj(i -> "T" + i).toArray(String[]::new))
                .join();
        assertThat(all.value()).hasSize(2_500);
        assertThat(requests()).hasSize(7);
    }

    @Test
    void topicThatOneNodeIsNotSureOfIsAskedOfAnother() {
        lookUp("T").join();
        ScriptedNode home = scene.nodes.stream()
                .filter(node -> !node.requests.isEmpty())
                .findFirst()
                .orElseThrow();
        script.brokers.put("U", "broker-u");
        ScriptedRoutes ignorant = new ScriptedRoutes();
        ignorant.brokers.put("T", "broker-a");
        ignorant.unsure.add("U");
        home.script = ignorant;
        SortedMap<String, Route> found = lookUpAll("T", "U").join().value();
        assertThat(found).containsOnlyKeys("T", "U");
    }

    @Test
    void manyTopicsCountAsCachedIfOneOfThemCameFromTheCache() {
        script.brokers.put("U", "broker-u");
        lookUpAll("T", "U").join();
        scene.advance(60_000);
        script.unsure.add("U");
        CompletableFuture<Answer<SortedMap<String, Route>>> lookup = lookUpAll("T", "U");
        scene.advance(3_000);

        assertThat(lookup.join().value()).containsOnlyKeys("T", "U");
        assertThat(lookup.join().kept()).isGreaterThanOrEqualTo(Duration.ofSeconds(60));
    }

    @Test
    void manyTopicsAreServedFromWhatIsKnownIfAllAre() {
        script.brokers.put("U", "broker-u");
        lookUpAll("T", "U").join();
        silence();
        CompletableFuture<Answer<SortedMap<String, Route>>> known = lookUpAll("T", "U");
        CompletableFuture<Answer<SortedMap<String, Route>>> unknown = lookUpAll("T", "V");
        scene.advance(3_000);
        assertThat(known.join().value()).containsOnlyKeys("T", "U");
        assertThat(known.join().isKept()).isTrue();
        assertFails(unknown, Reason.NO_ANSWER);
        assertThatThrownBy(() -> lookUpAll()).isInstanceOf(IllegalArgumentException.class);
    }

    private List<IncomingRequest> requests() {
        return scene.nodes.stream()
                .flatMap(node -> node.requests.stream())
                .filter(request -> request.code() == RequestCode.LOOKUP_TOPICS)
                .toList();
    }

    private void silence() {
        scene.nodes.forEach(node -> node.silent = true);
    }

    private CompletableFuture<Answer<Optional<Route>>> lookUp(String topic) {
        return routes.lookUp(new TopicName(topic), Freshness.seen(), Scene.TIMEOUT);
    }

    private CompletableFuture<Answer<SortedMap<String, Route>>> lookUpAll(String... topics) {
        return routes.lookUp(Arrays.stream(topics).map(TopicName::new).toList(), Freshness.seen(), Scene.TIMEOUT);
    }

    private static void assertFails(CompletableFuture<?> call, Reason reason) {
        assertThat(call).isCompletedExceptionally();
        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOfSatisfying(
                        NameServerException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
    }
}
