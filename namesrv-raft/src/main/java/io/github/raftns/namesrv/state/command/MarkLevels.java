package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.TopicSet;
import java.util.List;

/** Says from which feature level on a cluster stores each {@link OrderMark} of a topic. */
public final class MarkLevels {
    private MarkLevels() {}

    /** Returns the topics without the marks that this level cannot store. */
    public static TopicSet storableAt(int level, TopicSet topics) {
        return topics.withMarksCleared(marksAbove(level));
    }

    static int requiredBy(TopicSet topics) {
        if (!topics.hasAnyMark(OrderMark.attributes())) {
            return Membership.FIRST_FEATURE_LEVEL;
        }
        return topics.hasAnyMark(marksAbove(Membership.FOURTH_FEATURE_LEVEL))
                ? Membership.FIFTH_FEATURE_LEVEL
                : Membership.FOURTH_FEATURE_LEVEL;
    }

    private static List<OrderMark> marksAbove(int level) {
        return OrderMark.attributes().stream()
                .filter(mark -> levelOf(mark) > level)
                .toList();
    }

    private static int levelOf(OrderMark mark) {
        return switch (mark) {
            case ORDER_TOPIC_CONFIG -> Membership.FIRST_FEATURE_LEVEL;
            case FIFO -> Membership.FOURTH_FEATURE_LEVEL;
            case LITE, COMPACTION -> Membership.FIFTH_FEATURE_LEVEL;
        };
    }
}
