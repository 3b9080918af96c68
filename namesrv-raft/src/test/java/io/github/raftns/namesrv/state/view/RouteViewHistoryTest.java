package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Histories do not show: a view is what its rows are. */
class RouteViewHistoryTest {
    @Property(tries = 200)
    void aViewAfterAnyHistoryEqualsOneBuiltFromItsRows(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 25) int batches) {
        RouteHistory history = new RouteHistory(seed);
        RouteViewHolder viewHolder = new RouteViewHolder();
        for (int i = 1; i <= batches; i++) {
            viewHolder.publish(Rows.at(i), history.nextBatch());

            RouteView view = viewHolder.view();
            RouteHistory.assertSameRows(Rows.rows(view), history.rows());
            history.assertCounts(view);
            List<RouteChange> shuffled = new ArrayList<>(history.rows());
            Collections.shuffle(shuffled, new Random(seed + i));
            RouteViewHolder other = new RouteViewHolder();
            other.reset(Rows.at(i), shuffled::forEach);
            RouteHistory.assertSameRows(Rows.rows(other.view()), history.rows());
            history.assertCounts(other.view());
            assertThat(history.answers(view)).isEqualTo(history.answers(other.view()));
        }
    }

    @Property(tries = 100)
    void everyOldViewKeepsItsAnswersWhicheverViewWasAskedLast(@ForAll long seed) {
        RouteHistory history = new RouteHistory(seed);
        RouteViewHolder viewHolder = new RouteViewHolder();
        List<RouteView> views = new ArrayList<>();
        List<Map<String, Optional<EncodedBody>>> expected = new ArrayList<>();
        for (int i = 1; i <= 12; i++) {
            viewHolder.publish(Rows.at(i), history.nextBatch());
            views.add(viewHolder.view());
            expected.add(history.answers(Rows.rebuilt(viewHolder.view())));
        }
        Random order = new Random(seed);
        for (int ask = 0; ask < 40; ask++) {
            int chosen = order.nextInt(views.size());
            assertThat(history.answers(views.get(chosen))).isEqualTo(expected.get(chosen));
        }
    }

    @Property(tries = 100)
    void theTagOfARouteChangesWhenItsStandardBytesDoAndOnlyThen(@ForAll long seed) {
        RouteHistory history = new RouteHistory(seed);
        RouteViewHolder viewHolder = new RouteViewHolder();
        Map<String, Optional<EncodedBody>> routes = new HashMap<>();
        for (int i = 1; i <= 25; i++) {
            viewHolder.publish(Rows.at(i), history.nextBatch());
            for (String topic : RouteHistory.TOPICS) {
                TopicName name = new TopicName(topic);
                Optional<EncodedBody> route = viewHolder.view().route(name, true, null);
                String tag = viewHolder.view().routeTag(name);
                assertThat(tag.isEmpty()).isEqualTo(route.isEmpty());
                assertThat(routes.computeIfAbsent(topic + " " + tag, any -> route))
                        .isEqualTo(route);
                assertThat(routes.entrySet())
                        .filteredOn(entry -> entry.getValue().equals(route))
                        .extracting(
                                entry -> entry.getKey().substring(entry.getKey().indexOf(' ') + 1))
                        .containsOnly(tag);
            }
        }
    }

    @Property(tries = 100)
    void aResetShowsTheNewRowsAndNoneOfTheOld(@ForAll long seed) {
        RouteHistory old = new RouteHistory(seed);
        RouteHistory fresh = new RouteHistory(seed + 1);
        RouteViewHolder viewHolder = new RouteViewHolder();
        for (int i = 1; i <= 5; i++) {
            viewHolder.publish(Rows.at(i), old.nextBatch());
            assertThat(old.answers(viewHolder.view())).isNotEmpty();
            fresh.nextBatch();
        }

        viewHolder.reset(Rows.at(9), fresh.rows()::forEach);

        assertThat(viewHolder.view().at()).isEqualTo(Rows.at(9));
        RouteHistory.assertSameRows(Rows.rows(viewHolder.view()), fresh.rows());
        assertThat(fresh.answers(viewHolder.view())).isEqualTo(fresh.answers(Rows.rebuilt(viewHolder.view())));
    }
}
