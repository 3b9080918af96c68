package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Maps each topic name to its {@link TopicRows}; it is immutable like {@link ShardedMap}, but made for millions of
 * entries. What registrations bring stays for good, and the collector moves it while every thread waits; that takes as
 * long as there are objects. So a topic has no object of its own: the names of a shard are bytes in one array, and rows
 * are shared. It takes some 45 bytes with a name of 20 characters.
 *
 * <p>A shard is an array for the same reason: its {@linkplain NamePage names}, and behind them the rows of each. A
 * lookup that finds its topic creates nothing.
 *
 * <p>An index may be read by any thread; an {@link Edit} belongs to the thread that made it.
 */
final class TopicIndex {
    /**
     * On average, at most; there are half as many after the shards were divided. An edit copies a reference for each, and a
     * collection moves two objects a shard.
     */
    private static final int TOPICS_PER_SHARD = 24;

    private static final Object[] NO_TOPICS = {NamePage.EMPTY};

    static final TopicIndex EMPTY = new TopicIndex(ShardTable.of(NO_TOPICS), 0);

    private final ShardTable<Object[]> shards;
    private final int size;

    private TopicIndex(ShardTable<Object[]> shards, int size) {
        this.shards = shards;
        this.size = size;
    }

    int size() {
        return size;
    }

    /** Null when there is no such topic. */
    TopicRows get(TopicName topic) {
        int hash = hash(topic);
        Object[] shard = shards.shard(hash);
        int at = place(shard, topic, hash);
        return at < 0 ? null : rows(shard, at);
    }

    /** The same for a topic whose route is asked for: {@linkplain TopicRows#ofOne() its own} rows, from now on. */
    TopicRows asked(TopicName topic) {
        int hash = hash(topic);
        Object[] shard = shards.shard(hash);
        int at = place(shard, topic, hash);
        if (at < 0) {
            return null;
        }
        TopicRows rows = rows(shard, at);
        if (rows.isShared()) {
            // replaced in place, by its like; whoever does not see that makes another
            rows = rows.ofOne();
            shard[at + 1] = rows;
        }
        return rows;
    }

    /** In no particular order. The names are made for it. */
    void forEach(BiConsumer<TopicName, TopicRows> action) {
        shards.forEach(shard -> {
            for (int at = 0; at < size(shard); at++) {
                action.accept(new TopicName(NamePage.name(names(shard), at)), rows(shard, at));
            }
        });
    }

    /** Of the topics with such rows, in no particular order; a new list each time. */
    List<TopicName> names(Predicate<TopicRows> which) {
        List<TopicName> names = new ArrayList<>();
        shards.forEach(shard -> {
            for (int at = 0; at < size(shard); at++) {
                if (which.test(rows(shard, at))) {
                    names.add(new TopicName(NamePage.name(names(shard), at)));
                }
            }
        });
        return names;
    }

    /** Begins a successor; this index stays as it is. */
    Edit edit() {
        return new Edit(this);
    }

    private static int hash(TopicName topic) {
        return SecretHash.of(topic.value());
    }

    private static byte[] names(Object[] shard) {
        return (byte[]) shard[0];
    }

    private static TopicRows rows(Object[] shard, int at) {
        return (TopicRows) shard[at + 1];
    }

    private static int size(Object[] shard) {
        return shard.length - 1;
    }

    /** Negative when the topic is not there. */
    private static int place(Object[] shard, TopicName topic, int hash) {
        return NamePage.find(names(shard), size(shard), topic.value(), hash);
    }

    /** The topics in whose hashes this bit is as said. */
    private static Object[] part(Object[] shard, int bit, int said) {
        int[] kept = new int[size(shard)];
        int count = 0;
        for (int at = 0; at < kept.length; at++) {
            if ((NamePage.hash(names(shard), at) & bit) == said) {
                kept[count++] = at;
            }
        }
        return only(shard, Arrays.copyOf(kept, count));
    }

    private static Object[] only(Object[] shard, int[] kept) {
        if (kept.length == 0) {
            return NO_TOPICS;
        }
        Object[] fewer = new Object[kept.length + 1];
        fewer[0] = NamePage.only(names(shard), kept);
        for (int i = 0; i < kept.length; i++) {
            fewer[i + 1] = rows(shard, kept[i]);
        }
        return fewer;
    }

    /** Collects changes and gives the successor; then it is spent. */
    static final class Edit {
        private final TopicIndex origin;
        private final ShardTable.Edit<Object[]> shards;
        private int size;

        private Edit(TopicIndex origin) {
            this.origin = origin;
            this.shards = origin.shards.edit();
            this.size = origin.size;
        }

        void put(TopicName topic, TopicRows rows) {
            int hash = hash(topic);
            Object[] shard = shards.shard(hash);
            int at = place(shard, topic, hash);
            if (at >= 0) {
                Object[] changed = shard.clone();
                changed[at + 1] = rows;
                shards.replace(hash, changed);
                return;
            }
            Object[] more = Arrays.copyOf(shard, shard.length + 1);
            more[0] = NamePage.and(names(shard), size(shard), topic.value(), hash);
            more[shard.length] = rows;
            shards.replace(hash, more);
            size++;
            if (size > shards.size() * TOPICS_PER_SHARD) {
                shards.divide(TopicIndex::part);
            }
        }

        void remove(TopicName topic) {
            int hash = hash(topic);
            Object[] shard = shards.shard(hash);
            int gone = place(shard, topic, hash);
            if (gone < 0) {
                return;
            }
            int[] kept = new int[size(shard) - 1];
            for (int i = 0; i < kept.length; i++) {
                kept[i] = i < gone ? i : i + 1;
            }
            shards.replace(hash, only(shard, kept));
            size--;
        }

        /** The successor; the same index when nothing was written. */
        TopicIndex freeze() {
            ShardTable<Object[]> next = shards.freeze();
            return next == origin.shards ? origin : new TopicIndex(next, size);
        }
    }
}
