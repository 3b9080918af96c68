package io.github.raftns.namesrv.server.watch;

import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Indexes all watches by connection and by the topics that they name. Owned by one thread. */
final class WatchRegistry {
    private final Map<Long, Map<Long, Watch>> connections = new HashMap<>();
    private final Map<TopicName, Listeners> byTopic = new HashMap<>();
    private final Set<Watch> ofAll = new LinkedHashSet<>();

    /** @param topic the one instance of the name that all its watches share */
    private record Listeners(TopicName topic, Set<Watch> watches) {}

    /** The names as they are known already, so that a name watched by thousands is in memory once. */
    List<TopicName> known(Collection<TopicName> topics) {
        List<TopicName> known = new ArrayList<>(topics.size());
        for (TopicName topic : topics) {
            Listeners listeners = byTopic.get(topic);
            known.add(listeners == null ? topic : listeners.topic());
        }
        return known;
    }

    boolean isEmpty() {
        return connections.isEmpty();
    }

    int watchesOf(long connection) {
        return connections.getOrDefault(connection, Map.of()).size();
    }

    /** Null when there is none of that number. */
    Watch find(long connection, long number) {
        return connections.getOrDefault(connection, Map.of()).get(number);
    }

    List<Watch> ofConnection(long connection) {
        return List.copyOf(connections.getOrDefault(connection, Map.of()).values());
    }

    void add(Watch watch) {
        connections
                .computeIfAbsent(watch.peer().connectionId(), any -> new LinkedHashMap<>(2))
                .put(watch.number(), watch);
        if (watch.topics() == null) {
            ofAll.add(watch);
            return;
        }
        for (TopicName topic : watch.topics()) {
            byTopic.computeIfAbsent(topic, any -> new Listeners(any, new LinkedHashSet<>(2)))
                    .watches()
                    .add(watch);
        }
    }

    void remove(Watch watch) {
        long connection = watch.peer().connectionId();
        Map<Long, Watch> watches = connections.get(connection);
        watches.remove(watch.number());
        if (watches.isEmpty()) {
            connections.remove(connection);
        }
        if (watch.topics() == null) {
            ofAll.remove(watch);
            return;
        }
        for (TopicName topic : watch.topics()) {
            Listeners listeners = byTopic.get(topic);
            listeners.watches().remove(watch);
            if (listeners.watches().isEmpty()) {
                byTopic.remove(topic);
            }
        }
    }

    Set<Watch> ofAllTopics() {
        return ofAll;
    }

    /** Those that name the topic. */
    Set<Watch> of(TopicName topic) {
        Listeners listeners = byTopic.get(topic);
        return listeners == null ? Set.of() : listeners.watches();
    }

    void forEach(Consumer<Watch> action) {
        connections.values().forEach(watches -> watches.values().forEach(action));
    }

    List<Watch> all() {
        List<Watch> all = new ArrayList<>();
        forEach(all::add);
        return all;
    }
}
