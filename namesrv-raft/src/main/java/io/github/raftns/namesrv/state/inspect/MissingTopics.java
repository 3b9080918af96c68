package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the live masters that lack topics of their cluster. System topics do not count. */
public final class MissingTopics {
    private final RouteView view;
    private final SystemTopics systemTopics;

    public MissingTopics(RouteView view) {
        this.view = view;
        this.systemTopics = systemTopicsOf(view);
    }

    public static SystemTopics systemTopicsOf(RouteView view) {
        return new SystemTopics(view.groups().stream()
                .collect(Collectors.toMap(GroupView::name, group -> group.row().cluster())));
    }

    /** Maps each master that has neither application topics nor a write mask to a master of its cluster with topics. */
    public Map<BrokerName, BrokerName> emptyMasters() {
        Map<Boolean, List<GroupView>> byEmptiness = masters()
                .collect(Collectors.partitioningBy(group ->
                        group.topics().stream().map(ReportedTopic::name).allMatch(systemTopics::contains)));
        Map<BrokerName, BrokerName> sources = new TreeMap<>();
        for (GroupView empty : byEmptiness.get(true)) {
            byEmptiness.get(false).stream()
                    .filter(other -> !empty.isMasked()
                            && other.row().cluster().equals(empty.row().cluster()))
                    .max(Comparator.comparingInt(GroupView::topicCount))
                    .ifPresent(source -> sources.put(empty.name(), source.name()));
        }
        return sources;
    }

    /** Returns the masters without the topic, in the clusters that have it. */
    Stream<BrokerName> mastersWithout(TopicName topic) {
        Set<ClusterName> clusters =
                sources(topic).map(group -> group.row().cluster()).collect(Collectors.toSet());
        return masters()
                .filter(group -> clusters.contains(group.row().cluster())
                        && !group.topics().contains(topic))
                .map(GroupView::name);
    }

    /** Returns a master from which the topic can be copied to a broker name, unless none of its cluster has it. */
    Optional<BrokerName> sourceFor(TopicName topic, BrokerName target) {
        GroupView group = view.group(target);
        return sources(topic)
                .filter(source -> group == null
                        || source.row().cluster().equals(group.row().cluster()))
                .findFirst()
                .map(GroupView::name);
    }

    /** Returns the masters that the topic can be copied from, the writable ones first. A static topic has none. */
    private Stream<GroupView> sources(TopicName topic) {
        return masters()
                .filter(group -> !systemTopics.contains(topic)
                        && canBeCopied(group.topics().get(topic)))
                .sorted(Comparator.comparing(group ->
                        !group.topics().get(topic).config().permission().isWritable()));
    }

    private static boolean canBeCopied(ReportedTopic topic) {
        return topic != null
                && topic.mapping() == null
                && !TopicSpread.isUnfinished(
                        topic.config().permission(), topic.config().systemFlags());
    }

    private Stream<GroupView> masters() {
        return view.groups().stream().filter(group -> group.routedMaster() != null);
    }
}
