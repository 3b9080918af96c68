package io.github.raftns.namesrv.server.watch;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.wire.RoutesChanged;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WatchManagerTest {
    private final WatchedNode node = new WatchedNode();
    private final Watcher watcher = new Watcher(7);

    @Test
    void aWatchBeginsWithWhatThereIsAndGoesOnWithWhatChanges() {
        node.register(broker("b").with("T", "U"));
        watcher.watch(node.watches, "T", "Nowhere");
        node.settle();

        assertThat(watcher.reply().code()).isZero();
        assertThat(watcher.last().getReset()).isTrue();
        assertThat(watcher.tags())
                .containsOnlyKeys("T")
                .containsEntry("T", node.tags().get("T"));
        assertThat(watcher.index()).isEqualTo(node.index());

        node.register(broker("c").with("T"));
        assertThat(watcher.lastTopics()).as("at once").containsExactly("T");
        assertThat(watcher.last().getReset()).isFalse();
        assertThat(watcher.tags()).containsEntry("T", node.tags().get("T"));
        assertThat(watcher.index()).isEqualTo(node.index());
    }

    @Test
    void unwatchedTopicsAndUnchangedRoutesCauseNoPush() {
        node.register(broker("b").with("T", "U"));
        watcher.watch(node.watches, "T");
        node.settle();
        int told = watcher.told().size();

        node.register(broker("c").with("U"));
        node.register(broker("b").with("T", "U").versioned(2));
        node.append(new CompareState());
        node.settle();

        assertThat(watcher.told()).hasSize(told);
    }

    @Test
    void everyKindOfRouteChangeIsPushed() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches);
        node.settle();

        node.append(new ChangePermission(new BrokerName("b"), false, 0));
        assertThat(watcher.tags()).as("masked").isEqualTo(node.tags());
        node.settle();
        node.register(broker("b").with("T").at("elsewhere:1"));
        assertThat(watcher.tags()).as("moved").isEqualTo(node.tags());
        node.settle();
        node.register(broker("b", 1).with("T"));
        assertThat(watcher.tags()).as("a slave came").isEqualTo(node.tags());
        assertThat(watcher.told())
                .allSatisfy(message -> assertThat(message.getChangesCount())
                        .as("no message for nothing")
                        .isPositive());
    }

    @Test
    void aSlowWatcherHearsOfTheNewestOnceAndTakesTheSameMemory() {
        node.register(broker("b").with("T", "U"));
        watcher.watch(node.watches, "T", "U").slow();
        node.settle();
        for (int queues = 5; queues < 500; queues++) {
            node.register(broker("b").with(List.of(Brokers.topic("T", queues))).versioned(queues));
        }
        node.settle();
        assertThat(watcher.waiting()).as("messages in flight").isEqualTo(1);

        watcher.answer();
        node.settle();
        watcher.answer();
        node.settle();

        assertThat(watcher.told()).hasSize(2);
        assertThat(watcher.lastTopics()).containsExactly("T");
        assertThat(watcher.tags()).isEqualTo(node.tags());
        assertThat(watcher.waiting()).isZero();
    }

    /** An answer to every small change would double the node's work, and would show no more than a later answer. */
    @Test
    void mostSmallPushesAreOnewayButFewWaitForAStalledWatcher() {
        node.register(broker("b").with("T"));
        List<Watcher> watchers = new ArrayList<>();
        for (int i = 0; i < 80; i++) {
            watchers.add(new Watcher(i).watch(node.watches, "T"));
        }
        node.settle();
        for (int queues = 5; queues < 77; queues++) {
            change(queues);
            assertThat(watchers.stream().filter(each -> !each.lastRequest().oneway()))
                    .as("answers wanted at once")
                    .hasSizeBetween(1, 20);
        }

        watcher.watch(node.watches, "T").slow();
        node.settle();
        watcher.answer();
        node.settle();
        for (int queues = 77; queues < 200; queues++) {
            change(queues);
        }
        assertThat(watcher.waiting()).isLessThan(10);
        assertHearsTheRest();
    }

    /** If a request that needs an answer cannot be sent, the watcher is behind with reading. */
    @Test
    void onewayPushesAreBoundedWhileAWatcherCannotBeAskedForAnAnswer() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches, "T");
        node.settle();
        watcher.slow().deaf(true);
        for (int queues = 5; queues < 200; queues++) {
            change(queues);
        }
        assertThat(watcher.waiting()).isLessThan(10);

        watcher.deaf(false);
        node.settle();
        node.settle();
        assertHearsTheRest();
    }

    @Test
    void aSilentWatcherIsDisconnectedAndDelaysNoOther() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches).slow();
        Watcher other = new Watcher(8).watch(node.watches);
        node.settle();
        node.register(broker("c").with("T"));
        assertThat(other.tags()).isEqualTo(node.tags());

        watcher.stay(PeerAnswer.SILENT);
        node.settle();
        assertThat(watcher.closings()).isEqualTo(1);
        assertThat(other.closings()).isZero();
    }

    @Test
    void aPushThatCouldNotBeSentIsRetried() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches);
        node.settle();
        watcher.deaf(true);
        node.register(broker("c").with("T"));
        node.settle();
        watcher.deaf(false);
        node.pass(Duration.ofMillis(500));

        assertThat(watcher.tags()).isEqualTo(node.tags());
    }

    @Test
    void aLongSnapshotComesInPartsAndTopicsThatChangeMeanwhileAreInIt() {
        int topics = WatchLimits.DEFAULT.topicsOfMessage() * 5;
        node.register(broker("b").with(names(topics)));
        watcher.watch(node.watches).slow();
        node.settle();
        for (int part = 1; part < 5; part++) {
            assertThat(watcher.answer()).isTrue();
            assertThat(watcher.last().getReset()).isEqualTo(part == 1);
            assertThat(watcher.last().getMore()).isTrue();
            assertThat(watcher.tags()).isEmpty();
            node.register(broker("c" + part).with("T" + part, "T" + (topics - part), "New" + part));
            node.settle();
        }
        while (watcher.answer()) {
            node.settle();
        }

        assertThat(watcher.tags()).hasSize(topics + 4).isEqualTo(node.tags());
        assertThat(watcher.told().stream().filter(RoutesChanged::getReset)).hasSize(1);
    }

    @Test
    void aBrokerThatLeavesWithManyTopicsIsToldInPartsWithoutANewSnapshot() {
        int topics = WatchLimits.DEFAULT.topicsOfMessage() * 20;
        node.register(broker("b").with(names(topics)));
        node.register(broker("c").with("Stays"));
        watcher.watch(node.watches);
        node.settle();
        node.settle();
        assertThat(watcher.tags()).hasSize(topics + 1);
        int before = watcher.told().size();

        node.append(new UnregisterBroker(
                broker("b").identity(),
                node.view().replica(broker("b").identity().key()).epoch()));
        node.settle();

        assertThat(watcher.tags()).containsOnlyKeys("Stays");
        assertThat(watcher.told().subList(before, watcher.told().size()))
                .hasSize(20)
                .noneMatch(RoutesChanged::getReset)
                .noneMatch(RoutesChanged::getMore);
    }

    /** A watcher that resumed from an earlier message's index at another node would miss the remaining topics. */
    @Test
    void anIndexIsToldWithTheLastOfAllThatChangedUpToIt() {
        String[] topics = names(WatchLimits.DEFAULT.topicsOfMessage() * 2);
        node.register(broker("b").with(topics));
        watcher.watch(node.watches);
        node.settle();
        node.settle();
        long known = node.index();
        int before = watcher.told().size();

        watcher.slow();
        node.register(broker("c").with(topics));
        node.append(new UnregisterBroker(
                broker("c").identity(),
                node.view().replica(broker("c").identity().key()).epoch()));
        assertHearsTheRest();

        List<RoutesChanged> told = watcher.told().subList(before, watcher.told().size());
        assertThat(told).hasSizeGreaterThan(2);
        assertThat(told.subList(0, told.size() - 1)).allMatch(message -> message.getIndex() == known);
        assertThat(watcher.last().getIndex()).isEqualTo(node.index());
    }

    @Test
    void anotherNodeGoesOnWhereTheFirstStopped() {
        WatchedNode second = new WatchedNode();
        Watcher other = new Watcher(8).watch(second.watches, "X");
        for (WatchedNode each : List.of(node, second)) {
            each.register(broker("b").with("T", "U"));
        }
        watcher.watch(node.watches);
        node.settle();
        for (WatchedNode each : List.of(node, second)) {
            each.register(broker("c").with("U"));
        }
        int told = watcher.told().size();
        node.watches.closed(watcher);
        second.register(broker("d").with("T"));

        watcher.watch(second.watches);
        second.settle();
        assertThat(watcher.told()).hasSize(told + 1);
        assertThat(watcher.last().getReset()).isFalse();
        assertThat(watcher.lastTopics()).containsExactly("T");
        assertThat(watcher.tags()).isEqualTo(second.tags());
        assertThat(other.tags()).isEmpty();
    }

    @Test
    void aNodeThatNobodyWatchesForLongRemembersNothingAndTellsAllAnew() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches);
        node.settle();
        long known = watcher.index();
        node.watches.closed(watcher);
        node.pass(WatchLimits.DEFAULT.unwatchedMax().minusSeconds(1));
        node.register(broker("c").with("U"));

        Watcher inTime = new Watcher(8).knowsUpTo(known).watch(node.watches);
        node.settle();
        assertThat(inTime.told()).noneMatch(RoutesChanged::getReset);
        assertThat(inTime.lastTopics()).containsExactly("U");
        node.watches.closed(inTime);
        node.pass(WatchLimits.DEFAULT.unwatchedMax().plusSeconds(1));
        node.register(broker("d").with("V"));

        Watcher late = new Watcher(9).knowsUpTo(known).watch(node.watches);
        node.settle();
        assertThat(late.last().getReset()).isTrue();
        assertThat(late.tags()).isEqualTo(node.tags());
    }

    @Test
    void aTopicWithoutARouteIsForgottenAfterTenMinutesWhichOnlyAnAbsentWatcherNotices() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches);
        node.settle();
        long known = watcher.index();
        node.append(new UnregisterBroker(
                broker("b").identity(),
                node.view().replica(broker("b").identity().key()).epoch()));
        node.settle();
        node.pass(WatchLimits.DEFAULT.unwatchedMax().minusSeconds(1));
        node.register(broker("c").with("U"));
        Watcher inTime = new Watcher(8).knowsUpTo(known).watch(node.watches);
        node.settle();
        assertThat(inTime.lastTopics()).containsExactly("T", "U");

        node.pass(Duration.ofSeconds(2));
        node.register(broker("d").with("V"));
        Watcher late = new Watcher(9).knowsUpTo(known).watch(node.watches);
        node.settle();

        assertThat(late.last().getReset()).isTrue();
        assertThat(late.tags()).isEqualTo(node.tags());
        assertThat(inTime.told()).noneMatch(RoutesChanged::getReset);
        assertThat(watcher.tags()).isEqualTo(node.tags());
    }

    @Test
    void noTimerRunsWhileNobodyWatches() {
        assertThat(node.time.pending()).isZero();

        for (Watcher each : List.of(watcher, new Watcher(8))) {
            each.watch(node.watches);
            node.settle();
            assertThat(node.time.pending()).isOne();

            node.watches.closed(each);
            node.pass(WatchLimits.DEFAULT.unwatchedMax().plusSeconds(1));
            assertThat(node.time.pending()).isZero();
        }
    }

    @Test
    void aNodeThatKnowsLessIsSilentUntilItHasCaughtUp() {
        node.register(broker("b").with("T"));
        watcher.knowsUpTo(node.index() + 2);
        watcher.watch(node.watches);
        node.settle();
        node.register(broker("c").with("T"));
        node.settle();
        assertThat(watcher.told()).isEmpty();

        node.register(broker("d").with("U"));
        node.settle();
        node.register(broker("e").with("V"));
        node.settle();
        assertThat(watcher.tags()).containsOnlyKeys("V");
        assertThat(watcher.told()).noneMatch(RoutesChanged::getReset);
    }

    @Test
    void aWatcherAheadOfTheNodeIsResetAfterATimeout() {
        node.register(broker("b").with("T"));
        watcher.knowsUpTo(1_000_000);
        watcher.watch(node.watches);
        node.pass(WatchLimits.DEFAULT.aheadMax().minusSeconds(1));
        assertThat(watcher.told()).isNotEmpty().noneMatch(RoutesChanged::getReset);

        node.pass(Duration.ofSeconds(2));
        assertThat(watcher.tags()).isEqualTo(node.tags());
        assertThat(watcher.index()).isEqualTo(node.index());
    }

    @Test
    void afterASnapshotWasLoadedEveryWatchBeginsAnewAlsoThoseThatOweAnAnswer() {
        node.register(broker("b").with("T"));
        Watcher slow = new Watcher(8).watch(node.watches, "T").slow();
        watcher.watch(node.watches, "T");
        node.settle();
        node.reset();
        node.settle();
        assertThat(watcher.last().getReset()).isTrue();

        slow.answer();
        node.settle();
        slow.answer();
        assertThat(slow.told()).hasSize(2).allMatch(RoutesChanged::getReset);
    }

    @Test
    void anIdleWatcherGetsTheIndexWithEachHeartbeat() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches, "T");
        node.settle();
        int told = watcher.told().size();
        node.append(new CompareState());
        node.pass(WatchLimits.DEFAULT.heartbeat());

        assertThat(watcher.told()).hasSizeGreaterThan(told);
        assertThat(watcher.last().getChangesCount()).isZero();
        assertThat(watcher.index()).isEqualTo(node.index());
        int beats = watcher.told().size();
        node.pass(WatchLimits.DEFAULT.heartbeat().multipliedBy(10));
        assertThat(watcher.told().size() - beats).isBetween(10, 25);
    }

    @Test
    void aNodeWithoutALeaderEndsItsWatchesAndTakesNone() {
        watcher.watch(node.watches, "T");
        node.settle();
        node.isolated = true;
        node.pass(Duration.ofSeconds(1));

        assertThat(watcher.last().getEnded()).isTrue();
        assertThat(node.watches.weight()).isZero();
        watcher.watch(node.watches, "T");
        node.settle();
        assertThat(watcher.reply().code()).isEqualTo(ResponseCode.BEHIND);
        assertThat(node.watches.weight()).isZero();
    }

    @Test
    void equalMessagesAreEncodedOnce() {
        node.register(broker("b").with("T", "U"));
        List<Watcher> watchers = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            watchers.add(new Watcher(i).watch(node.watches, "T"));
        }
        node.settle();
        node.register(broker("c").with("T", "U"));

        Set<OutgoingRequest> requests = Collections.newSetFromMap(new IdentityHashMap<>());
        watchers.forEach(each -> requests.add(each.lastRequest()));
        assertThat(requests).as("one that wants an answer, one that wants none").hasSize(2);
    }

    @Test
    void anEndedWatchIsToldNothingMoreAndLeavesNothingBehind() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches, "T").watch(node.watches);
        node.settle();
        assertThat(node.watches.weight())
                .as("the second took the place of the first")
                .isEqualTo(1);
        int told = watcher.told().size();

        node.watches.end(
                watcher, Watcher.NUMBER, reply -> assertThat(reply.code()).isZero());
        node.settle();
        node.register(broker("c").with("T"));
        node.pass(Duration.ofMinutes(1));

        assertThat(watcher.told()).hasSize(told);
        assertThat(node.watches.weight()).isZero();
    }

    @Test
    void aWatchOfAConnectionThatClosedRightAfterItAskedLeavesNothingBehind() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches, "T");
        node.watches.closed(watcher); // both before the watch thread had its turn
        node.settle();
        int told = watcher.told().size();
        node.register(broker("c").with("T"));
        node.settle();

        assertThat(node.watches.weight()).isZero();
        assertThat(watcher.told()).hasSize(told);
    }

    @Test
    void tooManyTopicsOrWatchesAreRefusedAndAFullNodeIsBusy() {
        WatchedNode small = new WatchedNode(WatchLimits.DEFAULT.withBytesMax(500_000));
        watcher.watch(small.watches, names(1_025));
        assertThat(watcher.reply().code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        watcher.watch(small.watches, names(1_024));
        small.settle();
        assertThat(watcher.reply().code()).isZero();

        Watcher other = new Watcher(8).watch(small.watches, names(1_024));
        assertThat(other.reply().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        small.watches.closed(watcher);
        small.settle();
        other.watch(small.watches, names(1_024));
        small.settle();
        assertThat(other.reply().code()).isZero();

        List<Integer> codes = new ArrayList<>();
        for (int number = 10; number < 20; number++) {
            small.watches.watch(other, number, null, 0, 0, reply -> codes.add(reply.code()));
        }
        small.settle();
        assertThat(codes.subList(0, 3)).containsOnly(ResponseCode.SUCCESS);
        assertThat(codes.subList(3, 10)).containsOnly(ResponseCode.SYSTEM_ERROR);
        assertThat(small.watches.weight()).isEqualTo(1_025 + 3);
    }

    /** A client that begins and ends watches in a loop must not delay the notifications of other watchers. */
    @Test
    void eventsRunBeforeRequests() {
        node.register(broker("b").with("T"));
        watcher.watch(node.watches, "T");
        node.settle();
        Watcher hostile = new Watcher(666);
        List<Map<String, String>> knownAtReplies = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            node.watches.watch(
                    hostile, 1, Watcher.names("X" + i), 0, 0, reply -> knownAtReplies.add(Map.copyOf(watcher.tags())));
        }
        node.log.append(new RegisterBroker(broker("c").with("T").registration(), null, true, 0));
        node.pass(Duration.ZERO);

        assertThat(knownAtReplies).hasSize(1_000).containsOnly(node.tags());
        assertThat(node.watches.weight())
                .as("the watcher's and the last of the others")
                .isEqualTo(4);
    }

    /** Gives the topic this many queues, and lets the node notify its watchers. */
    private void change(int queues) {
        node.register(broker("b").with(List.of(Brokers.topic("T", queues))).versioned(queues));
        node.settle();
    }

    private void assertHearsTheRest() {
        while (watcher.answer()) {
            node.settle();
        }
        assertThat(watcher.tags()).isEqualTo(node.tags());
    }

    private static String[] names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "T" + i).toArray(String[]::new);
    }
}
