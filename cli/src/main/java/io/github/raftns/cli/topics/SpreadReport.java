package io.github.raftns.cli.topics;

import io.github.raftns.cli.topics.SpreadResult.Outcome;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects what became of the topics and groups of a run. It advises a second run only where that can help. */
final class SpreadReport {
    private final BrokerName target;
    private final SortedMap<TopicName, Outcome> outcomes = new TreeMap<>();
    private final Set<String> refusedGroups = new TreeSet<>();
    private final List<String> left = new ArrayList<>();

    SpreadReport(BrokerName target) {
        this.target = target;
    }

    void ended(TopicName topic, Outcome outcome) {
        outcomes.put(topic, outcome);
        if (outcome == Outcome.CHANGED) {
            left.add(topic + " was changed meanwhile, and is left as it is on " + target + "; run this command again");
        }
    }

    void topicRefused(String refusal) {
        left.add(refusal + ". Change that topic or broker, or leave the topic out with --exclude");
    }

    /** @param areKnown whether the group is known to read the held-back topics, rather than assumed to */
    void groupRefused(String group, String refusal, List<TopicName> heldBack, boolean areKnown) {
        refusedGroups.add(group);
        String effect = areKnown
                ? " The topics that it reads are held back: "
                : " It stores no offsets, so it may read any topic, and all are held back: ";
        left.add(refusal + "." + (heldBack.isEmpty() ? "" : effect + Phrases.some(heldBack) + ".")
                + " Mend that group, or move its consumers to another one and add"
                + TopicSpread.option("exclude-group", group));
    }

    void offsetsDoNotLast(Collection<Subscription> subscriptions) {
        subscriptions.forEach(each -> left.add("the first offset of group " + each.group() + " in " + each.topic()
                + " does not last on " + target + ", so a new copy of that topic stays read-only;"
                + " stop that group's consumers, and run this command again"));
    }

    SpreadResult result() {
        return new SpreadResult(outcomes, refusedGroups, left, Optional.empty());
    }

    SpreadResult endedBy(TopicsFailure failure) {
        boolean wouldRepeat = failure.isRefusal() || failure.isDenial();
        return new SpreadResult(
                outcomes,
                refusedGroups,
                left,
                Optional.of(failure.getMessage() + ". Unopened copies stay read-only on " + target
                        + (wouldRepeat ? " until that is mended" : "; to finish, run this command again")));
    }
}
