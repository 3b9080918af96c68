package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.FailedLookupLists;
import io.github.raftns.rpc.inspect.HiddenCallers;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.FailedLookup;
import io.github.raftns.rpc.wire.FailedLookupList;
import io.github.raftns.rpc.wire.FailedLookupQuery;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Selects the names that a {@code LIST_FAILED_LOOKUPS} request asks for, and finds the topics that they may mean. */
public final class FailedLookupSearch {
    /** Each suggestion compares its name with all topics, so this bounds the time that a request takes a worker. */
    private static final int COMPARISONS_MAX = 1_000_000;

    /** Under a flood of long names, which are dear to compare, the names that matter are among the first. */
    private static final int SUGGESTIONS_MAX = 50;

    private final FailedLookupQuery query;
    private final String text;
    private final boolean showsCallers;

    /** @param showsCallers if false, the callers are hidden, and no search finds one */
    public FailedLookupSearch(FailedLookupQuery query, boolean showsCallers) {
        this.query = query;
        this.text = query.getSearch().toLowerCase(Locale.ROOT);
        this.showsCallers = showsCallers;
    }

    /** Returns those of the remembered names that match and still have no route in the view. */
    public FailedLookupList list(FailedLookupList remembered, RouteView view) {
        FailedLookupList.Builder list = remembered.toBuilder()
                .clearNames()
                .addAllNames(remembered.getNamesList().stream()
                        .filter(name -> !view.hasRoute(new TopicName(name.getTopic())))
                        .map(this::withShownCallers)
                        .filter(name -> hasText(name) && isNear(name))
                        .sorted(FailedLookupLists.ORDER)
                        .toList());
        int affordable = Math.clamp(COMPARISONS_MAX / Math.max(1, view.topicCount()), 1, SUGGESTIONS_MAX);
        List<FailedLookup.Builder> first = list.getNamesBuilderList().stream()
                .limit(Math.min(affordable, Integer.toUnsignedLong(query.getSuggestions())))
                .toList();
        List<TopicName> routed = first.isEmpty() ? List.of() : view.routedTopics();
        for (FailedLookup.Builder name : first) {
            NearNames.of(name.getTopic(), routed.stream().map(TopicName::value), 1)
                    .forEach(name::setLikelyTopic);
        }
        return list.build();
    }

    private FailedLookup withShownCallers(FailedLookup name) {
        FailedLookup.Builder shown = name.toBuilder().clearCallers();
        return showsCallers
                ? shown.addAllCallers(name.getCallersList().stream().sorted().toList())
                        .build()
                : shown.addCallers(HiddenCallers.ADDRESS).clearMoreCallers().build();
    }

    private boolean hasText(FailedLookup name) {
        return Stream.concat(Stream.of(name.getTopic()), name.getCallersList().stream())
                .anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(text));
    }

    private boolean isNear(FailedLookup name) {
        return query.getNear().isEmpty()
                || !NearNames.of(name.getTopic(), Stream.of(query.getNear()), 1).isEmpty();
    }
}
