package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.TopicName;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Holds the topics of {@code --topic} and {@code --exclude}.
 *
 * @param named empty for all
 */
public record TopicSelection(SortedSet<TopicName> named, SortedSet<TopicName> excluded) {
    public boolean contains(TopicName topic) {
        return (named.isEmpty() || named.contains(topic)) && !excluded.contains(topic);
    }

    /**
     * Refuses an unknown name. After a mistyped exclusion, the intended topic would be copied, and its keys would move.
     *
     * @param owner the broker name or cluster that has {@code topics}, for the error message
     * @param others further topics, which may be excluded but not named with {@code --topic}
     */
    public void requireKnown(String owner, Set<TopicName> topics, Set<TopicName> others) {
        Stream.concat(named.stream(), excluded.stream().filter(topic -> !others.contains(topic)))
                .filter(topic -> !topics.contains(topic))
                .findFirst()
                .ifPresent(topic -> {
                    throw new TopicsFailure(
                            FailureKind.NOT_FOUND,
                            owner + " has no application topic '" + topic + "'; correct "
                                    + (named.contains(topic) ? "--topic" : "--exclude")
                                    + NearNames.question(
                                            topic.value(),
                                            topics.stream()
                                                    .map(TopicName::value)
                                                    .toList()));
                });
    }
}
