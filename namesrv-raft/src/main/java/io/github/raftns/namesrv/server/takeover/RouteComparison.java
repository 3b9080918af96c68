package io.github.raftns.namesrv.server.takeover;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Names;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Compares the routes of one stock server with what the brokers have reported to this node. It finds the topics that
 * are still missing here, and the broker names whose write permission was wiped there.
 *
 * <p>A stock server does not list its wipes, and its routes alone do not tell a wiped broker from a read-only one. So a
 * broker name counts as wiped if most of the topics that its master reports as writable are closed there. Some may be
 * open, because a topic that is registered alone after the wipe keeps its permission. A server that lacks
 * the master closes the topics by itself, so its routes say nothing about a wipe.
 *
 * <p>It blocks, and belongs to the takeover's thread.
 */
final class RouteComparison {
    private static final int IN_FLIGHT_MAX = 64;

    private final StockServers.Server stock;
    private final Supplier<RouteView> views;
    private final Set<BrokerName> withMasterAtStock;
    private final SortedSet<TopicName> missing = new TreeSet<>();
    private final Map<BrokerName, Integer> closedMinusOpen = new HashMap<>();

    RouteComparison(StockServers.Server stock, Supplier<RouteView> views) {
        this.stock = stock;
        this.views = views;
        this.withMasterAtStock = stock.groups().stream()
                .filter(group -> group.addresses().containsKey(BrokerId.MASTER))
                .map(RouteGroup::name)
                .collect(Collectors.toSet());
    }

    /** Compares all topics of the stock server, and returns false if it does not list them, as it can be set to. */
    boolean compareAll() throws IOException {
        IncomingResponse list = stock.send(RequestCode.ALL_TOPICS, Map.of()).join();
        compare(
                list.isSuccess()
                        ? TopicListBody.names(list.body()).stream()
                                .filter(name -> !name.isBlank() && name.length() <= Names.LENGTH_MAX)
                                .map(TopicName::new)
                                .toList()
                        : views.get().allTopics());
        return list.isSuccess();
    }

    void compare(Collection<TopicName> topics) throws IOException {
        for (List<TopicName> batch :
                topics.stream().gather(Gatherers.windowFixed(IN_FLIGHT_MAX)).toList()) {
            RouteView before = views.get();
            List<CompletableFuture<IncomingResponse>> replies = batch.stream()
                    .map(topic -> stock.send(RequestCode.LOOKUP_ROUTE, Map.of("topic", topic.value())))
                    .toList();
            for (int i = 0; i < batch.size(); i++) {
                compare(batch.get(i), replies.get(i).join(), before);
            }
        }
    }

    private void compare(TopicName topic, IncomingResponse reply, RouteView before) throws IOException {
        if (reply.code() == ResponseCode.TOPIC_NOT_EXIST) {
            return;
        }
        if (!reply.isSuccess()) {
            throw new IOException("it answers the lookup of " + topic + " with code " + reply.code());
        }
        RouteView after = views.get();
        for (RouteQueues queues : RouteBody.decode(reply.body()).queues()) {
            BrokerName broker = queues.broker();
            if (after.topic(broker, topic) == null) {
                missing.add(topic);
            } else if (withMasterAtStock.contains(broker)
                    && isWritable(before, broker, topic)
                    && isWritable(after, broker, topic)) {
                closedMinusOpen.merge(broker, queues.permission().isWritable() ? -1 : 1, Integer::sum);
            }
        }
    }

    private static boolean isWritable(RouteView view, BrokerName broker, TopicName topic) {
        GroupView group = view.group(broker);
        ReportedTopic reported = view.topic(broker, topic);
        return reported != null
                && reported.config().permission().isWritable()
                && !group.isMasked()
                && group.routedMaster() != null;
    }

    /** Returns the topics that lack one of their broker names here. */
    SortedSet<TopicName> missing() {
        return missing;
    }

    /** Says for each broker name that is writable here whether it is wiped at the stock server, if that shows. */
    Map<BrokerName, Boolean> wiped() {
        return closedMinusOpen.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, broker -> broker.getValue() > 0));
    }
}
