package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers which topics of one broker name changed between its latest revisions. A broker sends a change to several
 * nodes at once, and each but the first finds that the state has moved since it last read it. Immutable.
 */
final class RecentTopics {
    /** Steps remembered; of a broker that changes all the time, some that others are still busy with. */
    static final int STEPS_MAX = 8;

    /** A step with more of them is no small change, and nothing before it is remembered. */
    static final int TOPICS_MAX = 64;

    static final RecentTopics NONE = new RecentTopics(List.of());

    /** @param from the revision before it */
    private record Step(LogIndex from, Set<TopicName> topics) {}

    private final List<Step> steps; // the latest last

    private RecentTopics(List<Step> steps) {
        this.steps = steps;
    }

    /**
     * @param from the revision that was left
     * @param topics of which a row was put or removed on the way to the next one
     */
    RecentTopics and(LogIndex from, Set<TopicName> topics) {
        if (topics.size() > TOPICS_MAX) {
            return NONE;
        }
        List<Step> later = new ArrayList<>(steps.subList(steps.size() < STEPS_MAX ? 0 : 1, steps.size()));
        later.add(new Step(from, Set.copyOf(topics)));
        return new RecentTopics(List.copyOf(later));
    }

    /** Empty when that revision is too long ago, or was never one that a view showed. */
    Optional<Set<TopicName>> since(LogIndex revision) {
        Set<TopicName> changed = new TreeSet<>();
        for (int i = steps.size() - 1; i >= 0; i--) {
            changed.addAll(steps.get(i).topics());
            if (steps.get(i).from().equals(revision)) {
                return Optional.of(Collections.unmodifiableSet(changed));
            }
        }
        return Optional.empty();
    }
}
