package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.FailedLookup;
import io.github.raftns.rpc.wire.FailedLookupList;
import io.github.raftns.rpc.wire.FailedLookupReport;
import io.github.raftns.rpc.wire.MissingNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Orders the replies to {@code LIST_FAILED_LOOKUPS}, and merges those of several nodes. */
public final class FailedLookupLists {
    /** Puts the names with the most lookups first, so that a flood of random names comes last. */
    public static final Comparator<FailedLookup> ORDER =
            Comparator.comparingLong(FailedLookup::getLookups).reversed().thenComparing(FailedLookup::getTopic);

    private FailedLookupLists() {}

    /**
     * Adds up the lists of the nodes, and keeps the first {@code limit} names.
     *
     * @param lists by node id, in the order in which the nodes are to be named
     */
    public static FailedLookupReport merge(Map<String, FailedLookupList> lists, List<MissingNode> missing, int limit) {
        Map<String, FailedLookup> sums = new HashMap<>();
        lists.forEach((node, list) -> {
            for (FailedLookup name : list.getNamesList()) {
                sums.merge(name.getTopic(), name.toBuilder().addNodes(node).build(), FailedLookupLists::sum);
            }
        });
        return FailedLookupReport.newBuilder()
                .addAllNames(sums.values().stream().sorted(ORDER).limit(limit).toList())
                .setMore(sums.size() > limit)
                .setOverflowed(lists.values().stream().anyMatch(FailedLookupList::getOverflowed))
                .addAllNodes(lists.keySet())
                .addAllMissing(missing)
                .build();
    }

    private static FailedLookup sum(FailedLookup one, FailedLookup other) {
        return one.toBuilder()
                .setLikelyTopic(one.getLikelyTopic().isEmpty() ? other.getLikelyTopic() : one.getLikelyTopic())
                .setLookups(one.getLookups() + other.getLookups())
                .setFirstAgeMillis(Math.max(one.getFirstAgeMillis(), other.getFirstAgeMillis()))
                .setLastAgeMillis(Math.min(one.getLastAgeMillis(), other.getLastAgeMillis()))
                .clearCallers()
                .addAllCallers(Stream.concat(one.getCallersList().stream(), other.getCallersList().stream())
                        .distinct()
                        .sorted()
                        .toList())
                .setMoreCallers(one.getMoreCallers() || other.getMoreCallers())
                .addAllNodes(other.getNodesList())
                .build();
    }
}
