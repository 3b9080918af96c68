package io.github.raftns.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteUpdate;
import io.github.raftns.client.api.RouteWatch;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RouteWatchesTest {
    private static final Duration A_WHILE = Duration.ofSeconds(7); // longer than any backoff

    private final ManualTime time = new ManualTime();
    private final WatchedCluster cluster = new WatchedCluster();
    private final RouteWatches watches =
            new RouteWatches(new RouteWatches.Ports(cluster, cluster, time, time, Runnable::run));

    @AfterEach
    void close() {
        watches.close();
    }

    @Test
    void aWatchBeginsWithWhatThereIsAndThenTellsWhatChanges() {
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        Diary diary = new Diary();
        watches.watch(topics("T", "None"), diary, Runnable::run);

        assertThat(diary.last().complete()).isTrue();
        assertThat(diary.last().routes()).containsOnlyKeys("T", "None");
        assertThat(diary.tags).isEqualTo(Map.of("T", "t1"));
        assertThat(diary.last().index().value()).isEqualTo(10);

        cluster.change("U", "u2");
        cluster.change("T", "t2");
        cluster.change("None", "n1");
        cluster.change("T", "");
        assertThat(diary.updates).hasSize(4).filteredOn(RouteUpdate::complete).hasSize(1);
        assertThat(diary.tags).isEqualTo(Map.of("None", "n1"));
        assertThat(diary.last().index().value()).isEqualTo(14);
        assertThat(cluster.lookups).as("one question an update").hasSize(4);
    }

    @Test
    void afterTheLossOfANodeItGoesOnWhereItWas() {
        cluster.routes.put("T", "t1");
        Diary diary = new Diary();
        watches.watch(null, diary, Runnable::run);
        cluster.change("T", "t2");

        cluster.unreachable = true;
        cluster.pin().cut();
        time.advance(Duration.ofMinutes(10));
        cluster.change("T", "t3");
        assertThat(diary.tags).containsEntry("T", "t2");
        cluster.unreachable = false;
        time.advance(A_WHILE);

        assertThat(cluster.pins).hasSize(2);
        assertThat(cluster.pin().watch().getAfterIndex()).isEqualTo(11);
        cluster.pin().tell(cluster.pin().message().setIndex(12).addChanges(WatchedCluster.changed("T", "t3")));
        assertThat(diary.tags).containsEntry("T", "t3");
        assertThat(diary.updates).filteredOn(RouteUpdate::complete).hasSize(1);
    }

    /** All topics are told anew when one more is watched, and a node that is behind would take back what was told. */
    @Test
    void aWatchThatBeginsWhileTheNodeIsAwayTakesNothingBackFromOthers() {
        cluster.routes.put("T", "t1");
        Diary first = new Diary();
        Diary second = new Diary();
        watches.watch(topics("T"), first, Runnable::run);
        cluster.change("T", "t2");
        cluster.pin().cut();
        watches.watch(topics("U"), second, Runnable::run);
        cluster.index = 10;
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        time.advance(A_WHILE);
        assertThat(first.tags).containsEntry("T", "t2");
        assertThat(first.updates).hasSize(2);
        assertThat(second.updates).isEmpty();

        cluster.index = 12;
        cluster.routes.put("T", "t3");
        time.advance(A_WHILE);
        assertThat(first.tags).isEqualTo(Map.of("T", "t3"));
        assertThat(second.tags).isEqualTo(Map.of("U", "u1"));
    }

    /** Its history has nothing to do with the former one's: an index of that one would be waited for in vain. */
    @Test
    void inAClusterThatReplacedAnotherAWatchBeginsAnew() {
        cluster.routes.put("T", "t1");
        Diary diary = new Diary();
        watches.watch(null, diary, Runnable::run);
        watches.startAnew();
        time.advance(A_WHILE);

        assertThat(cluster.pins).hasSize(2);
        assertThat(cluster.pin().watch().getAfterIndex()).isZero();
        assertThat(diary.updates).filteredOn(RouteUpdate::complete).hasSize(2);
    }

    @Test
    void aWatcherThatFellTooFarBehindGetsACompleteUpdate() {
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        Diary diary = new Diary();
        watches.watch(null, diary, Runnable::run);
        cluster.routes.remove("U");
        cluster.routes.put("V", "v1");
        cluster.pin().tellPicture();

        assertThat(diary.updates).hasSize(2);
        assertThat(diary.last().complete()).isTrue();
        assertThat(diary.last().routes()).containsOnlyKeys("T", "U", "V");
        assertThat(diary.tags).isEqualTo(Map.of("T", "t1", "V", "v1"));
    }

    @Test
    void aSnapshotInPartsIsDeliveredOnce() {
        Diary diary = new Diary();
        watches.watch(null, diary, Runnable::run);
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        WatchedCluster.Pin pin = cluster.pin();
        pin.tell(pin.message().setReset(true).setMore(true).addChanges(WatchedCluster.changed("T", "t1")));
        assertThat(diary.updates).hasSize(1);
        pin.tell(pin.message().setIndex(10).addChanges(WatchedCluster.changed("U", "u1")));

        assertThat(diary.updates).hasSize(2);
        assertThat(diary.last().complete()).isTrue();
        assertThat(diary.tags).isEqualTo(cluster.routes);
    }

    /** Each wants a snapshot of its own, and if each began one anew nobody would see any to its end. */
    @Test
    void watchesThatBeginDuringASnapshotWaitForItsEnd() {
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        cluster.delaysReplies = true;
        Diary first = new Diary();
        watches.watch(null, first, Runnable::run);
        WatchedCluster.Pin pin = cluster.pin();
        pin.reply();
        pin.tell(pin.message().setReset(true).setMore(true).addChanges(WatchedCluster.changed("T", "t1")));
        List<Diary> others = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            others.add(new Diary());
            watches.watch(null, others.get(i), Runnable::run);
        }
        assertThat(pin.watches).hasSize(1);

        pin.tell(pin.message().setIndex(10).addChanges(WatchedCluster.changed("U", "u1")));
        assertThat(first.tags).isEqualTo(cluster.routes);
        assertThat(pin.watches).as("one for all the others").hasSize(2);
        pin.reply();
        pin.tellPicture();
        assertThat(others).allMatch(diary -> diary.tags.equals(cluster.routes));
    }

    @Test
    void aSlowListenerIsToldOfTheEndAloneAndDelaysNobody() {
        cluster.routes.put("T", "t0");
        Deque<Runnable> waiting = new ArrayDeque<>();
        Diary slow = new Diary();
        Diary quick = new Diary();
        watches.watch(null, slow, waiting::add);
        watches.watch(null, quick, Runnable::run);
        for (int i = 1; i <= 1_000; i++) {
            cluster.change("T", "t" + i);
        }

        assertThat(quick.updates).hasSize(1_001);
        assertThat(waiting).as("calls of the slow one").hasSize(1);
        waiting.remove().run();
        waiting.remove().run();
        assertThat(slow.updates).hasSize(2);
        assertThat(slow.tags).containsEntry("T", "t1000");
        assertThat(slow.last().index().value()).isEqualTo(1_010);
        assertThat(waiting).isEmpty();
    }

    @Test
    void aTopicDeletedDuringDeliveryIsReportedAsDeleted() {
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        Deque<Runnable> waiting = new ArrayDeque<>();
        Diary diary = new Diary();
        watches.watch(null, diary, waiting::add);
        cluster.routes.remove("T");
        cluster.pin().tellPicture(); // as another watch makes the node do

        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
        assertThat(diary.tags).isEqualTo(cluster.routes);
    }

    @Test
    void aListenerThatThrowsAndAnExecutorThatRefusesLoseNothing() {
        cluster.routes.put("T", "t1");
        int[] refusals = {3};
        Executor moody = task -> {
            if (refusals[0]-- > 0) {
                if (refusals[0] == 1) {
                    throw new OutOfMemoryError("no more threads");
                }
                throw new RejectedExecutionException("not now");
            }
            task.run();
        };
        Diary diary = new Diary();
        watches.watch(
                null,
                update -> {
                    diary.changed(update);
                    throw new StackOverflowError("a fault of the listener's");
                },
                moody);
        time.advance(A_WHILE);
        cluster.change("T", "t2");

        assertThat(diary.updates).hasSize(2);
        assertThat(diary.tags).containsEntry("T", "t2");
    }

    @Test
    void routesThatCannotBeLookedUpAreLookedUpAgain() {
        Diary diary = new Diary();
        watches.watch(topics("T"), diary, Runnable::run);
        cluster.lookupsFail = true;
        cluster.change("T", "t1");
        time.advance(Duration.ofMinutes(1));
        cluster.change("T", "t2");
        cluster.lookupsFail = false;
        time.advance(A_WHILE);

        assertThat(diary.tags).containsEntry("T", "t2");
        assertThat(diary.updates).as("what was told already is not told again").hasSize(2);
        assertThat(cluster.lookups).hasSizeLessThan(25);
    }

    @Test
    void anotherWatchTakesNothingFromTheFirstAndTellsItNothingTwice() {
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        Diary first = new Diary();
        Diary second = new Diary();
        watches.watch(topics("T"), first, Runnable::run);
        watches.watch(topics("T", "U"), second, Runnable::run);

        assertThat(cluster.pins).hasSize(1);
        assertThat(cluster.pin().watch().getTopicsList()).containsExactlyInAnyOrder("T", "U");
        assertThat(cluster.pin().ended).as("the watch before").isEqualTo(1);
        assertThat(first.updates).hasSize(1);
        assertThat(second.tags).isEqualTo(cluster.routes);
        cluster.change("U", "u2");
        assertThat(first.updates).hasSize(1);
        assertThat(second.updates).hasSize(2);
    }

    @Test
    void anEarlierSnapshotSaysNothingOfTopicsAddedLater() {
        cluster.routes.putAll(Map.of("T", "t1", "U", "u1"));
        cluster.delaysReplies = true;
        Diary first = new Diary();
        Diary second = new Diary();
        watches.watch(topics("T"), first, Runnable::run);
        watches.watch(topics("U"), second, Runnable::run);
        WatchedCluster.Pin pin = cluster.pin();
        assertThat(pin.watches).as("one question at a time").hasSize(1);
        pin.tellPicture();
        assertThat(first.updates).hasSize(1);
        assertThat(second.updates).isEmpty();

        cluster.delaysReplies = false;
        pin.reply();
        assertThat(pin.watch().getTopicsList()).containsExactlyInAnyOrder("T", "U");
        assertThat(second.tags).isEqualTo(Map.of("U", "u1"));
        assertThat(first.updates).hasSize(1);
    }

    @Test
    void aSilentNodeIsAbandonedAndOneThatSendsKeepalivesIsNot() {
        watches.watch(topics("T"), update -> {}, Runnable::run);
        for (int keepalive = 0; keepalive < 20; keepalive++) {
            time.advance(WatchedCluster.KEEPALIVE);
            cluster.pin().tell(cluster.pin().message().setIndex(cluster.index));
        }
        assertThat(cluster.pins).hasSize(1);

        time.advance(WatchedCluster.KEEPALIVE.multipliedBy(3));
        assertThat(cluster.pins.get(0).abandoned).hasSize(1);
        assertThat(cluster.pins).hasSize(2);
        assertThat(cluster.pin().watch().getAfterIndex()).isEqualTo(10);
    }

    @Test
    void aWatchThatIsRefusedOrEndedIsRetriedWithBackoff() {
        Diary diary = new Diary();
        watches.watch(topics("T"), diary, Runnable::run);
        cluster.refusal = ResponseCode.BEHIND;
        cluster.pin().tell(cluster.pin().message().setEnded(true));
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.pins)
                .hasSizeBetween(10, 30)
                .allSatisfy(pin -> assertThat(pin.abandoned)
                        .as("it may be good for others")
                        .isEmpty());

        cluster.refusal = 0;
        cluster.routes.put("T", "t1");
        time.advance(A_WHILE);
        cluster.change("T", "t2");
        assertThat(diary.tags).containsEntry("T", "t2");
    }

    @Test
    void aClusterThatWasReplacedByOneWithAShorterHistoryIsFollowed() {
        cluster.index = 1_000_000;
        cluster.routes.put("T", "t1");
        Diary diary = new Diary();
        watches.watch(null, diary, Runnable::run);
        cluster.lookupsFail = true;
        cluster.change("T", "t2"); // heard, and never looked up
        cluster.pin().cut();
        cluster.index = 5;
        cluster.lookupsFail = false;
        time.advance(A_WHILE);
        cluster.pin().tellPicture();
        time.advance(A_WHILE);

        assertThat(diary.tags).containsEntry("T", "t2");
        assertThat(diary.last().index().value()).isEqualTo(5);
    }

    @Test
    void aClosedWatchIsToldNothingAndTheLastOneClosesTheConnection() {
        Diary first = new Diary();
        Diary second = new Diary();
        RouteWatch one = watches.watch(topics("T"), first, Runnable::run);
        RouteWatch other = watches.watch(topics("T"), second, Runnable::run);
        one.close();
        cluster.change("T", "t1");
        assertThat(first.updates).hasSize(1);
        assertThat(second.updates).hasSize(2);

        other.close();
        assertThat(cluster.pin().isOpen()).isFalse();
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.pins).hasSize(1);

        watches.watch(topics("T"), first, Runnable::run);
        assertThat(cluster.pins).hasSize(2);
        assertThat(first.tags).containsEntry("T", "t1");
    }

    @Test
    void moreTopicsThanANodeTakesAreWatchedAsAll() {
        String[] many = IntStream.range(0, WatchStream.TOPICS_MAX + 1)
                .mapToObj(i -> "T" + i)
                .toArray(String[]::new);
        Diary diary = new Diary();
        watches.watch(topics(many), diary, Runnable::run);
        cluster.change("Other", "o1");
        cluster.change("T7", "t1");

        assertThat(cluster.pin().watch().getTopicsCount()).isZero();
        assertThat(diary.updates).hasSize(2);
        assertThat(diary.tags).containsOnlyKeys("T7");
    }

    @Test
    void topicsWhoseNamesExceedOneRequestAreWatchedAsAll() {
        String[] many = IntStream.range(0, WatchStream.TOPICS_MAX)
                .mapToObj(i -> "%0127d".formatted(i))
                .toArray(String[]::new);
        Diary diary = new Diary();
        watches.watch(topics(many), diary, Runnable::run);
        cluster.change("Other", "o1");
        cluster.change(many[7], "t1");

        assertThat(cluster.pin().watch().getTopicsCount()).isZero();
        assertThat(diary.tags).containsOnlyKeys(many[7]);
    }

    private static Set<TopicName> topics(String... names) {
        Set<TopicName> topics = new LinkedHashSet<>();
        for (String name : names) {
            topics.add(new TopicName(name));
        }
        return topics;
    }

    /** Does as it is told, and knows the routes by that. */
    private static final class Diary implements RouteListener {
        private final List<RouteUpdate> updates = new ArrayList<>();
        private final Map<String, String> tags = new TreeMap<>();

        @Override
        public void changed(RouteUpdate update) {
            updates.add(update);
            update.routes().forEach((topic, route) -> {
                if (route.isPresent()) {
                    tags.put(topic, route.get().tag());
                } else {
                    tags.remove(topic);
                }
            });
        }

        private RouteUpdate last() {
            return updates.get(updates.size() - 1);
        }
    }
}
