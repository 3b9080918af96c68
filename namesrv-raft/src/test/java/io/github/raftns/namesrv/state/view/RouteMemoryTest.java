package io.github.raftns.namesrv.state.view;

import static io.github.raftns.namesrv.testing.RetainedSize.longestName;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.testing.RetainedSize;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the heap that cached routes really take with their limit. Each bucket has its part, so one is filled. */
class RouteMemoryTest {
    private static final long BUCKET_BYTES = Runtime.getRuntime().maxMemory() / 4 / PackedBucket.BUCKETS;
    private static final int ZONES = 3;

    private final RouteViewHolder views = new RouteViewHolder();

    @Test
    void routesInEveryDialectAndZoneStayWithinAQuarterOfTheHeap() {
        List<TopicName> topics = register(30, BUCKET_BYTES / 20_000, name -> name);

        assertThat(growthByLookupsOf(topics)).isBetween(BUCKET_BYTES / 2, BUCKET_BYTES);
    }

    @Test
    void routesWithTheLongestNamesStayWithinAQuarterOfTheHeap() {
        List<TopicName> topics = register(2, BUCKET_BYTES / 20_000, RetainedSize::longestName);

        assertThat(growthByLookupsOf(topics)).isBetween(BUCKET_BYTES / 2, BUCKET_BYTES);
    }

    @Test
    void cachedRoutesKeepNoFormerMappings() {
        List<TopicName> topics = register(1, 20, name -> name);
        views.publish(
                Rows.at(2),
                IntStream.range(0, 100).mapToObj(RouteMemoryTest::mapping).toList());
        long before = RetainedSize.of(views.view());

        for (int i = 0; i < topics.size(); i++) {
            views.view().route(topics.get(i), true, null, AddressView.OUTER);
            views.publish(Rows.at(3 + i), List.of(mapping(100 + i)));
        }

        assertThat(RetainedSize.of(views.view())).isLessThan(2 * before);
    }

    @Test
    void theRowsOfAViewKeepNoCachedRoutes() {
        List<TopicName> topics = register(2, 20, name -> name);
        RowSource rows = views.view().rows();
        long before = RetainedSize.of(rows);

        assertThat(growthByLookupsOf(topics)).isPositive();

        assertThat(RetainedSize.of(rows)).isLessThan(before + 1_000);
        List<RouteChange> listed = new ArrayList<>();
        rows.forEach(listed::add);
        assertThat(listed).isEqualTo(Rows.rows(views.view()));
    }

    /** Registers brokers in several zones, which all have the same topics of the first bucket. */
    private List<TopicName> register(int brokers, long topicCount, Function<String, String> naming) {
        List<TopicName> topics = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> new TopicName(naming.apply("t" + i)))
                .filter(topic -> PackedBucket.bucketOf(topic) == 0)
                .limit(topicCount)
                .toList();
        TopicSet table = TopicSet.of(topics.stream()
                .map(topic -> Rows.report(topic.value(), 4, 6, null))
                .toList());
        List<RouteChange> rows = new ArrayList<>();
        for (int i = 0; i < brokers; i++) {
            String name = naming.apply("broker-" + i);
            rows.add(Rows.group(name));
            rows.add(Rows.replica(name, 0, naming.apply("127.0.0." + i + ":10911"))
                    .zone(naming.apply("zone-" + i % ZONES))
                    .put());
            rows.addAll(Rows.topics(name, table));
        }
        views.publish(Rows.at(1), rows);
        return topics;
    }

    private long growthByLookupsOf(List<TopicName> topics) {
        RouteView view = views.view();
        long before = RetainedSize.of(view);
        for (TopicName topic : topics) {
            for (AddressView addresses : AddressView.values()) {
                TopicName asked = new TopicName(new StringBuilder(topic.value()).toString());
                for (String zone : new String[] {null, "zone-0", "zone-1", longestName("zone-0")}) {
                    assertThat(view.route(asked, true, zone, addresses)).isPresent();
                    assertThat(view.route(asked, false, zone, addresses)).isPresent();
                }
                view.routeTag(asked, addresses);
            }
        }
        return RetainedSize.of(view) - before;
    }

    private static RouteChange mapping(int number) {
        return new RouteChange.KvPut(
                new KvKey(new KvNamespace("raftns-outer-addresses"), "b" + number + "@127.0.0.1:10911"),
                new KvValue("mq" + number + ":10911"));
    }
}
