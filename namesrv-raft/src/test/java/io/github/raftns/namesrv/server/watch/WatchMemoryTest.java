package io.github.raftns.namesrv.server.watch;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static io.github.raftns.namesrv.testing.RetainedSize.longestName;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.RetainedSize;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the heap that watches really take with their limit. */
class WatchMemoryTest {
    private static final long HEAP_BYTES = 16 << 20;
    private static final long SHARE_BYTES = HEAP_BYTES / 16;

    private final WatchedNode node = new WatchedNode(WatchLimits.forHeap(HEAP_BYTES));
    private final List<Watcher> watchers = new ArrayList<>();
    private int connections;

    static Stream<Named<IntFunction<String[]>>> topicsOfEachWatch() {
        return Stream.of(
                Named.of("the longest names", watch -> names(20, i -> longestName(watch + "-" + i))),
                Named.of("short names", watch -> names(20, i -> watch + "-" + i)),
                Named.of("the same names", watch -> names(50, i -> longestName(i))),
                Named.of("one name", watch -> names(1, i -> "orders")),
                Named.of("all topics", watch -> new String[0]));
    }

    @ParameterizedTest
    @MethodSource("topicsOfEachWatch")
    void aNodeThatIsFullOfWatchesUsesNoMoreThanASixteenthOfItsHeapForThem(IntFunction<String[]> topics) {
        long before = heldBytes();

        boolean accepted = true;
        for (int watch = 0; accepted; watch++) {
            accepted = watch(topics.apply(watch));
        }

        assertThat(heldBytes() - before).isBetween(SHARE_BYTES / 5, SHARE_BYTES);
    }

    @Test
    void watchesThatWaitForTheWatchThreadCountToo() {
        long before = heldBytes();

        for (int watch = 0; watch < 400; watch++) {
            watchers.add(new Watcher(watch).watch(node.watches, names(20, RetainedSize::longestName)));
        }

        assertThat(watchers.get(399).reply().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(heldBytes() - before).isLessThan(SHARE_BYTES);
    }

    @Test
    void aTopicThatHadManyWatchersKeepsNoMemoryForThem() {
        String[] topics = names(20, i -> "t" + i);
        watch(topics);
        long before = heldBytes();

        for (int watch = 0; watch < 200; watch++) {
            assertThat(watch(topics)).isTrue();
        }
        while (watchers.size() > 1) {
            node.watches.closed(watchers.remove(1));
        }
        node.pass(Duration.ZERO);

        assertThat(heldBytes() - before).isLessThan(10_000);
    }

    @Test
    void longMessagesAreEncodedAFewMegabytesAtATime() {
        WatchedNode large = new WatchedNode();
        String[] topics = names(200, RetainedSize::longestName);
        for (int watch = 0; watch < 100; watch++) {
            watchers.add(new Watcher(watch).slow().watch(large.watches, topics));
        }
        for (int round = 0; round < 2; round++) {
            large.settle();
            watchers.forEach(Watcher::answer);
        }
        large.settle();

        large.register(broker("b").with(topics));
        long sentBytes = watchers.stream()
                .filter(watcher -> watcher.waiting() > 0)
                .mapToLong(watcher -> watcher.lastRequest().body().length())
                .sum();

        assertThat(sentBytes).isBetween(1L << 20, 5L << 20);
        large.pass(Duration.ofMillis(60));
        assertThat(watchers).allMatch(watcher -> watcher.waiting() == 1);
    }

    /** The watcher takes no message, so that it holds nothing of the node. */
    private boolean watch(String[] topics) {
        Watcher watcher = new Watcher(connections++);
        watcher.deaf(true);
        watchers.add(watcher.watch(node.watches, topics));
        node.pass(Duration.ZERO);
        return watcher.reply().code() == ResponseCode.SUCCESS;
    }

    private long heldBytes() {
        return RetainedSize.of(node.watches, watchers) - RetainedSize.of(watchers);
    }

    private static String[] names(int count, IntFunction<String> name) {
        return IntStream.range(0, count).mapToObj(name).toArray(String[]::new);
    }
}
