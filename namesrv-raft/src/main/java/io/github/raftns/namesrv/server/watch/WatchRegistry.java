package io.github.raftns.namesrv.server.watch;

import io.github.raftns.rpc.model.HeapBytes;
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

/**
 * Indexes all watches by connection and by the topics that they name, and says how much heap they take. A name is in
 * memory once, however many watches name it. Owned by one thread.
 */
final class WatchRegistry {
    /** The heap of a {@link Watch}, its entries in the maps and queues, and its message in flight. */
    private static final long WATCH_BYTES = 512;

    /** The heap of the topic list in a message to a watch of all topics. */
    private static final long PAGE_BYTES = 768;

    /** The heap of a name's {@link Listeners}, and of their entry in the index. */
    private static final long NAME_BYTES = 184;

    /** The heap for each name of a watch: its entries in the {@link Listeners}, in the watch and in its message. */
    private static final long LISTENER_BYTES = 72;

    private final Map<Long, Map<Long, Watch>> connections = new HashMap<>();
    private final Map<TopicName, Listeners> byTopic = new HashMap<>();
    private final Set<Watch> ofAll = new LinkedHashSet<>();

    /** Holds the watches of one name, and the instance of the name that they share. */
    private static final class Listeners {
        private final TopicName topic;
        private Set<Watch> watches = new LinkedHashSet<>(2);
        private int largestSize; // since the set was made

        Listeners(TopicName topic) {
            this.topic = topic;
        }

        void add(Watch watch) {
            watches.add(watch);
            largestSize = Math.max(largestSize, watches.size());
        }

        /** A hash table never shrinks, so one that has lost half of its watches is replaced. */
        void remove(Watch watch) {
            watches.remove(watch);
            if (watches.size() < largestSize / 2) {
                Set<Watch> smaller = new LinkedHashSet<>(2);
                smaller.addAll(watches);
                watches = smaller;
                largestSize = watches.size();
            }
        }
    }

    /**
     * Returns the heap that a watch takes if no other watch names its topics. Any thread.
     *
     * @param topics null for all
     */
    static long bytesAlone(Collection<TopicName> topics) {
        return ownBytes(topics)
                + (topics == null
                        ? 0
                        : topics.stream().mapToLong(WatchRegistry::bytesOf).sum());
    }

    private static long ownBytes(Collection<TopicName> topics) {
        return WATCH_BYTES + (topics == null ? PAGE_BYTES : LISTENER_BYTES * topics.size());
    }

    private static long bytesOf(TopicName topic) {
        return NAME_BYTES + HeapBytes.ofText(topic.value());
    }

    /** Returns these names as the instances that the registry has, so that each watched name is in memory once. */
    List<TopicName> known(Collection<TopicName> topics) {
        List<TopicName> known = new ArrayList<>(topics.size());
        for (TopicName topic : topics) {
            Listeners listeners = byTopic.get(topic);
            known.add(listeners == null ? topic : listeners.topic);
        }
        return known;
    }

    boolean isEmpty() {
        return connections.isEmpty();
    }

    int watchesOf(long connection) {
        return connections.getOrDefault(connection, Map.of()).size();
    }

    /** Returns null if the connection has no watch with that number. */
    Watch find(long connection, long number) {
        return connections.getOrDefault(connection, Map.of()).get(number);
    }

    List<Watch> ofConnection(long connection) {
        return List.copyOf(connections.getOrDefault(connection, Map.of()).values());
    }

    /** Returns by how many bytes the registry has grown. */
    long add(Watch watch) {
        connections
                .computeIfAbsent(watch.peer().connectionId(), any -> new LinkedHashMap<>(2))
                .put(watch.number(), watch);
        long bytes = ownBytes(watch.topics());
        if (watch.topics() == null) {
            ofAll.add(watch);
            return bytes;
        }
        for (TopicName topic : watch.topics()) {
            Listeners listeners = byTopic.computeIfAbsent(topic, Listeners::new);
            bytes += listeners.watches.isEmpty() ? bytesOf(topic) : 0;
            listeners.add(watch);
        }
        return bytes;
    }

    /** Returns by how many bytes the registry has shrunk. */
    long remove(Watch watch) {
        long connection = watch.peer().connectionId();
        Map<Long, Watch> watches = connections.get(connection);
        watches.remove(watch.number());
        if (watches.isEmpty()) {
            connections.remove(connection);
        }
        long bytes = ownBytes(watch.topics());
        if (watch.topics() == null) {
            ofAll.remove(watch);
            return bytes;
        }
        for (TopicName topic : watch.topics()) {
            Listeners listeners = byTopic.get(topic);
            listeners.remove(watch);
            if (listeners.watches.isEmpty()) {
                byTopic.remove(topic);
                bytes += bytesOf(topic);
            }
        }
        return bytes;
    }

    Set<Watch> ofAllTopics() {
        return ofAll;
    }

    /** Returns the watches that name the topic. */
    Set<Watch> of(TopicName topic) {
        Listeners listeners = byTopic.get(topic);
        return listeners == null ? Set.of() : listeners.watches;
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
