package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;

class TouchedTopicsTest {
    private RouteViewHolder views;
    private int index;

    @BeforeTry
    void begin() {
        views = new RouteViewHolder();
        index = 0;
    }

    @Property(tries = 200)
    void everyRouteThatWasAnotherAtAnyTimeOfABatchIsTouched(
            @ForAll long seed,
            @ForAll @IntRange(max = 6) int earlier,
            @ForAll @IntRange(min = 1, max = 4) int batches) {
        RouteHistory history = new RouteHistory(seed);
        for (int i = 0; i < earlier; i++) {
            publish(history.nextBatch());
        }
        RouteView before = views.view();
        List<RouteChange> changes = new ArrayList<>();
        List<RouteView> between = new ArrayList<>();
        for (int i = 0; i < batches; i++) {
            List<RouteChange> batch = history.nextBatch();
            changes.addAll(batch);
            publish(batch);
            between.add(views.view());
        }

        Set<TopicName> touched = TouchedTopics.between(before, changes, views.view());

        Map<String, Optional<EncodedBody>> old = RouteHistory.answers(before, new Random(seed));
        for (RouteView view : between) {
            RouteHistory.answers(view, new Random(seed)).forEach((question, answer) -> {
                if (question.startsWith("route ") && !answer.equals(old.get(question))) {
                    assertThat(touched).as(question).contains(new TopicName(question.split(" ", -1)[1]));
                }
            });
        }
    }

    @Example
    void aNewDataVersionOrRevisionTouchesNothing() {
        publish(List.of(Rows.group("b"), Rows.replica("b", 0, "a:1").put(1), Rows.topic("b", "T")));

        assertThat(touched(
                        Rows.group("b", "CL", 2, false),
                        Rows.replica("b", 0, "a:1").put(2),
                        Rows.topic("b", "T"),
                        Rows.tombstone("b", "U", 2)))
                .isEmpty();
    }

    @Example
    void anotherClusterOfAReplicaTouchesTheTopicsOfItsGroup() {
        publish(List.of(Rows.group("b"), Rows.replica("b", 0, "a:1").put(), Rows.topic("b", "T")));

        assertThat(touched(Rows.replica("b", 0, "a:1").cluster("OTHER").put()))
                .extracting(Object::toString)
                .containsExactly("T");
    }

    @Example
    void anotherAddressTouchesAllTopicsOfTheGroupAndNoOther() {
        publish(List.of(
                Rows.group("b"),
                Rows.replica("b", 0, "a:1").put(),
                Rows.topic("b", "T"),
                Rows.topic("b", "U"),
                Rows.group("c"),
                Rows.replica("c", 0, "a:2").put(),
                Rows.topic("c", "V")));

        assertThat(touched(
                        Rows.group("b", "CL", 2, false),
                        Rows.replica("b", 0, "a:3").put()))
                .extracting(TopicName::value)
                .containsExactlyInAnyOrder("T", "U");
    }

    @Example
    void aTopicThatChangesAndChangesBackIsTouched() {
        publish(List.of(Rows.group("b"), Rows.replica("b", 0, "a:1").put(), Rows.topic("b", "T")));

        assertThat(touched(Rows.topic("b", "T", 8, 6), Rows.topic("b", "T"))).hasSize(1);
        assertThat(touched(Rows.replicaGone("b", 0), Rows.replica("b", 0, "a:1").put()))
                .hasSize(1);
    }

    @Example
    void theOtherTopicsOfAChangedChunkAreNotTouched() {
        TopicSet topics = Rows.numbered("T", 1_000);
        publish(List.of(Rows.group("b"), Rows.replica("b", 0, "a:1").put()));
        publish(Rows.topics("b", topics));
        TopicSet changed = TopicSet.of(Rows.report("T7", 8, 6, null)).over(topics);

        assertThat(touched(Rows.topics("b", changed).toArray(RouteChange[]::new)))
                .containsExactly(new TopicName("T7"));
    }

    @Example
    void aBrokerLeavesWithAllItsTopics() {
        int topics = 60_000;
        List<RouteChange> rows = new ArrayList<>(
                List.of(Rows.group("b"), Rows.replica("b", 0, "a:1").put()));
        rows.addAll(Rows.topics("b", Rows.numbered("T", topics)));
        publish(rows);
        List<RouteChange> leaving = new ArrayList<>(List.of(Rows.replicaGone("b", 0)));
        IntStream.range(0, PackedBucket.BUCKETS)
                .forEach(bucket ->
                        leaving.add(new RouteChange.TopicsReplaced(new BrokerName("b"), bucket, PackedBucket.EMPTY)));
        leaving.add(new RouteChange.GroupRemoved(
                ((RouteChange.GroupPut) Rows.group("b")).group().name()));

        assertThat(touched(leaving.toArray(RouteChange[]::new))).hasSize(topics);
    }

    private void publish(List<RouteChange> changes) {
        views.publish(Rows.at(++index), changes);
    }

    private Set<TopicName> touched(RouteChange... changes) {
        RouteView before = views.view();
        publish(List.of(changes));
        return TouchedTopics.between(before, List.of(changes), views.view());
    }
}
