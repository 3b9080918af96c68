package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.codec.ClusterInfoBody;
import io.github.raftns.rpc.codec.SystemTopicsBody;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Encodes the reply bodies that list all brokers or all topics, or a selection of them. Stock writes them in the order
 * of its hash maps; here they are sorted, so that equal states give equal bytes. Only topics with a route are listed,
 * because stock removes a topic with its last broker.
 */
final class Listings {
    private Listings() {}

    /** Answers {@code CLUSTER_INFO} (code 106): the broker names as routes list them. */
    static EncodedBody clusterInfo(RouteView view, OuterAddresses addresses) {
        SortedMap<BrokerName, RouteGroup> shown = new TreeMap<>();
        SortedMap<ClusterName, SortedSet<BrokerName>> clusters = new TreeMap<>();
        view.groupMap().forEach((name, group) -> {
            BrokerGroupSummary summary = group.listed();
            if (summary != null) {
                shown.put(name, addresses.applyTo(summary.group()));
                summary.clusters()
                        .forEach(cluster -> clusters.computeIfAbsent(cluster, any -> new TreeSet<>())
                                .add(name));
            }
        });
        return ClusterInfoBody.encode(new ClusterInfo(shown, clusters));
    }

    /** Answers {@code ALL_TOPICS} (code 206): every topic. */
    static EncodedBody topics(RouteView view) {
        return TopicListBody.encode(view.routedTopics());
    }

    /**
     * Answers {@code CLUSTER_TOPICS} (code 224): topics of the broker names that have a live or merely silent replica
     * of this cluster; a name that two clusters share shows in both.
     */
    static EncodedBody topicsOfCluster(RouteView view, ClusterName cluster) {
        return names(view.topicsOfGroups(
                group -> group.listed() != null && group.listed().clusters().contains(cluster)));
    }

    /**
     * Answers {@code UNIT_TOPICS} (code 311) and its two variants. Stock asks one arbitrary broker of the topic for its
     * flags; here it is the first by name.
     */
    static EncodedBody unitTopics(RouteView view, UnitTopicsRequest.Kind kind) {
        return names(view.unusualTopics()
                .filter(topic -> kind.matches(topic.config().systemFlags()))
                .map(ReportedTopic::name)
                .distinct()
                .filter(topic -> view.topicIndex().bucketOf(topic).reports(topic).stream()
                        .filter(report -> view.lists(report.broker()))
                        .limit(1)
                        .anyMatch(first -> kind.matches(first.topic().config().systemFlags())))
                .toList());
    }

    /**
     * Answers {@code SYSTEM_TOPICS} (code 304). Despite its name, the reply lists all cluster names and broker names,
     * each once, and one address at which the client can ask a broker for its system topics. That is the address of the
     * lowest id in the first broker name with a live replica, or else in the first with a merely silent one.
     */
    static EncodedBody systemTopics(RouteView view, OuterAddresses addresses) {
        SortedSet<String> names = new TreeSet<>();
        List<GroupView> groups =
                view.groups().stream().filter(group -> group.listed() != null).toList();
        for (GroupView group : groups) {
            names.add(group.name().value());
            group.listed().clusters().forEach(cluster -> names.add(cluster.value()));
        }
        BrokerAddress asked = Stream.concat(
                        groups.stream().filter(GroupView::hasLiveReplica).map(GroupView::summary),
                        groups.stream().map(GroupView::listed))
                .flatMap(summary -> addresses.applyTo(summary.group()).addresses().values().stream())
                .findFirst()
                .orElse(null);
        return SystemTopicsBody.encode(names, asked);
    }

    private static EncodedBody names(List<TopicName> topics) {
        return TopicListBody.encode(topics.stream().sorted().toList());
    }
}
