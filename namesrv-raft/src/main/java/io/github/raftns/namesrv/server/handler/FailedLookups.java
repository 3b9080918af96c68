package io.github.raftns.namesrv.server.handler;

import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.FailedLookup;
import io.github.raftns.rpc.wire.FailedLookupList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the topics whose lookups have recently failed at this node, for {@code ns lookups}. RocketMQ's own
 * topics are left out, since healthy clients ask for those all the time.
 *
 * <p>A name is charged to the host that asked for it first, so a thousand hosts with the same mistake take one place.
 * A host at its bound displaces only its own names. A flood of random names thus displaces itself, and when many hosts
 * fill the whole table, those with the most names lose one.
 *
 * <p>Thread-safe. Only a lookup that has failed takes the lock.
 */
public final class FailedLookups {
    static final Duration KEPT_FOR = Duration.ofHours(1);
    static final int NAMES_MAX = 1_024;
    static final int NAMES_OF_HOST_MAX = 32;
    static final int CALLERS_MAX = 16;

    private final MonotonicClock clock;

    /** This map and each list of the next one have the oldest name first. */
    private final Map<TopicName, Name> names = new LinkedHashMap<>();

    private final Map<String, List<Name>> namesByHost = new HashMap<>();

    /** The most recently asked of the names that were displaced, or null. */
    private Name displaced;

    private static final class Name {
        final TopicName topic;
        final String host;
        final List<Name> ofHost;
        final long firstNanos;
        final List<String> callers = new ArrayList<>(1); // the latest comes last
        boolean moreCallers;
        long lastNanos;
        long lookups;

        Name(TopicName topic, String host, List<Name> ofHost, long now) {
            this.topic = topic;
            this.host = host;
            this.ofHost = ofHost;
            this.firstNanos = now;
        }

        void askedBy(String caller, long now) {
            lookups++;
            lastNanos = now;
            callers.remove(caller);
            if (callers.size() == CALLERS_MAX) {
                callers.removeFirst();
                moreCallers = true;
            }
            callers.add(caller);
        }

        boolean isRecent(long now) {
            return now - lastNanos < KEPT_FOR.toNanos();
        }

        /** Returns how much the name deserves its place. */
        double weight(long now) {
            return isRecent(now) ? (double) lookups / ofHost.size() : 0;
        }
    }

    public FailedLookups(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Counts a lookup that has found no route. */
    void add(TopicName topic, Peer caller) {
        if (!SystemTopics.isReserved(topic)) {
            count(topic, caller);
        }
    }

    private synchronized void count(TopicName topic, Peer caller) {
        long now = clock.nanoTime();
        Name name = names.get(topic);
        if (name != null && !name.isRecent(now)) {
            remove(name);
            name = null;
        }
        if (name == null) {
            // The bound goes by the socket's peer, because anybody can announce any address.
            name = insert(topic, caller.host(), now);
        }
        name.askedBy(caller.announcedHost(), now);
    }

    private Name insert(TopicName topic, String host, long now) {
        List<Name> own = namesByHost.getOrDefault(host, List.of());
        if (own.size() == NAMES_OF_HOST_MAX) {
            displaceOneOf(own, now);
        } else if (names.size() == NAMES_MAX) {
            displaceOneOf(names.values(), now);
        }
        Name name = new Name(topic, host, namesByHost.computeIfAbsent(host, _ -> new ArrayList<>(1)), now);
        name.ofHost.add(name);
        names.put(topic, name);
        return name;
    }

    /**
     * Removes the name with the least weight, and of equal ones the newest. It spares the newest quarter, so that a new
     * name has time to be asked for again.
     */
    private void displaceOneOf(Collection<Name> oldestFirst, long now) {
        Iterator<Name> candidates = oldestFirst.iterator();
        Name lightest = candidates.next();
        double least = lightest.weight(now);
        for (int seen = 1; seen < oldestFirst.size() * 3 / 4; seen++) {
            Name candidate = candidates.next();
            double weight = candidate.weight(now);
            if (weight <= least) {
                lightest = candidate;
                least = weight;
            }
        }
        remove(lightest);
        if (displaced == null || lightest.lastNanos - displaced.lastNanos > 0) {
            displaced = lightest;
        }
    }

    private void remove(Name name) {
        names.remove(name.topic);
        name.ofHost.remove(name);
        if (name.ofHost.isEmpty()) {
            namesByHost.remove(name.host);
        }
    }

    /** Returns the recent names with their callers, in no order. Some may have a route by now. */
    synchronized FailedLookupList list() {
        long now = clock.nanoTime();
        FailedLookupList.Builder list =
                FailedLookupList.newBuilder().setOverflowed(displaced != null && displaced.isRecent(now));
        for (Name name : names.values()) {
            if (name.isRecent(now)) {
                list.addNames(FailedLookup.newBuilder()
                        .setTopic(name.topic.value())
                        .setLookups(name.lookups)
                        .setFirstAgeMillis(TimeUnit.NANOSECONDS.toMillis(now - name.firstNanos))
                        .setLastAgeMillis(TimeUnit.NANOSECONDS.toMillis(now - name.lastNanos))
                        .addAllCallers(name.callers)
                        .setMoreCallers(name.moreCallers));
            }
        }
        return list.build();
    }
}
