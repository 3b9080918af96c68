package io.github.raftns.namesrv.view;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;

/**
 * Implements an immutable hash map whose edited copy shares all shards that were not written.
 *
 * <p>Keys are spread over the shards of a {@link ShardTable}, and a shard holds its few entries side by side. For n
 * entries there are n / 8 shards or up to twice as many, so that with 200,000 entries an edit of one copies some 3 KB,
 * nearly all of it references to pages, and an edit of m copies about 0.1 KB for each more. What an edit copies is what
 * a collection finds alive soon after, so larger shards lengthen its pauses when hundreds of brokers register at once.
 * A lookup takes no lock, creates nothing and touches one shard. Memory is about three references and two hashes an
 * entry besides key and value.
 *
 * <p>A map may be read by any thread; an {@link Edit} belongs to the thread that made it.
 */
final class ShardedMap<K, V> {
    /** On average, at most; there are half as many after the shards were divided. */
    private static final int ENTRIES_PER_SHARD = 8;

    private final ToIntFunction<K> hashes;
    private final ShardTable<Shard> shards;
    private final int size;

    private ShardedMap(ToIntFunction<K> hashes, ShardTable<Shard> shards, int size) {
        this.hashes = hashes;
        this.shards = shards;
        this.size = size;
    }

    /** @param hashes of keys; their upper bits choose the shard, so whoever chooses keys must not foresee them */
    static <K, V> ShardedMap<K, V> empty(ToIntFunction<K> hashes) {
        return new ShardedMap<>(hashes, ShardTable.of(Shard.EMPTY), 0);
    }

    /** @return null when there is no such key */
    V get(K key) {
        int hash = hashes.applyAsInt(key);
        return cast(shards.shard(hash).value(key, hash));
    }

    int size() {
        return size;
    }

    /** In no particular order. */
    void forEach(BiConsumer<? super K, ? super V> action) {
        shards.forEach(shard -> {
            for (int i = 0; i < shard.size(); i++) {
                action.accept(cast(shard.key(i)), cast(shard.value(i)));
            }
        });
    }

    /** Begins a successor; this map stays as it is. */
    Edit<K, V> edit() {
        return new Edit<>(this);
    }

    /** For keys that nobody chooses: the multiplication moves all bits into the upper ones. */
    static int spread(Object key) {
        return key.hashCode() * 0x9E3779B9;
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // keys are K, values V: nothing else is put in
    private static <T> T cast(Object slot) {
        return (T) slot;
    }

    /** Collects changes and gives the successor; then it is spent. */
    static final class Edit<K, V> {
        private final ShardedMap<K, V> origin;
        private final ShardTable.Edit<Shard> shards;
        private int size;

        private Edit(ShardedMap<K, V> origin) {
            this.origin = origin;
            this.shards = origin.shards.edit();
            this.size = origin.size;
        }

        V get(K key) {
            int hash = origin.hashes.applyAsInt(key);
            return cast(shards.shard(hash).value(key, hash));
        }

        /** @return what the key had before, null when nothing */
        V put(K key, V value) {
            Objects.requireNonNull(value, "value");
            int hash = origin.hashes.applyAsInt(key);
            Shard shard = shards.shard(hash);
            int at = shard.find(key, hash);
            if (at >= 0) {
                shards.replace(hash, shard.with(at, value));
                return cast(shard.value(at));
            }
            shards.replace(hash, shard.and(key, value, hash));
            size++;
            if (size > shards.size() * ENTRIES_PER_SHARD) {
                shards.divide(Shard::part);
            }
            return null;
        }

        /** @return what the key had, null when nothing */
        V remove(K key) {
            int hash = origin.hashes.applyAsInt(key);
            Shard shard = shards.shard(hash);
            int at = shard.find(key, hash);
            if (at < 0) {
                return null;
            }
            shards.replace(hash, shard.without(at));
            size--;
            return cast(shard.value(at));
        }

        /** The successor; the same map when nothing was written. */
        ShardedMap<K, V> freeze() {
            ShardTable<Shard> next = shards.freeze();
            return next == origin.shards ? origin : new ShardedMap<>(origin.hashes, next, size);
        }
    }

    /**
     * A few entries in no order, immutable. Their hashes stand apart, so that a search touches hardly a key but the one it
     * is for.
     */
    private static final class Shard {
        static final Shard EMPTY = new Shard(new int[0], new Object[0]);

        private final int[] hashes;
        private final Object[] slots; // the key of each entry and, behind it, its value

        private Shard(int[] hashes, Object[] slots) {
            this.hashes = hashes;
            this.slots = slots;
        }

        int size() {
            return hashes.length;
        }

        Object key(int at) {
            return slots[2 * at];
        }

        Object value(int at) {
            return slots[2 * at + 1];
        }

        /** Null when there is no such key. */
        Object value(Object key, int hash) {
            int at = find(key, hash);
            return at < 0 ? null : value(at);
        }

        /** Negative when there is no such key. */
        int find(Object key, int hash) {
            for (int at = 0; at < hashes.length; at++) {
                if (hashes[at] == hash && key(at).equals(key)) {
                    return at;
                }
            }
            return -1;
        }

        Shard with(int at, Object value) {
            Object[] changed = slots.clone();
            changed[2 * at + 1] = value;
            return new Shard(hashes, changed);
        }

        Shard and(Object key, Object value, int hash) {
            int size = size();
            int[] moreHashes = Arrays.copyOf(hashes, size + 1);
            Object[] moreSlots = Arrays.copyOf(slots, 2 * size + 2);
            moreHashes[size] = hash;
            moreSlots[2 * size] = key;
            moreSlots[2 * size + 1] = value;
            return new Shard(moreHashes, moreSlots);
        }

        /** The last entry takes the place of the one that goes. */
        Shard without(int at) {
            int last = size() - 1;
            int[] fewerHashes = Arrays.copyOf(hashes, last);
            Object[] fewerSlots = Arrays.copyOf(slots, 2 * last);
            if (at < last) {
                fewerHashes[at] = hashes[last];
                fewerSlots[2 * at] = key(last);
                fewerSlots[2 * at + 1] = value(last);
            }
            return new Shard(fewerHashes, fewerSlots);
        }

        /** The entries in whose hashes this bit is as said. */
        Shard part(int bit, int said) {
            int count = 0;
            for (int hash : hashes) {
                count += (hash & bit) == said ? 1 : 0;
            }
            if (count == 0) {
                return EMPTY;
            }
            int[] partHashes = new int[count];
            Object[] partSlots = new Object[2 * count];
            int next = 0;
            for (int at = 0; at < hashes.length; at++) {
                if ((hashes[at] & bit) == said) {
                    partHashes[next] = hashes[at];
                    partSlots[2 * next] = key(at);
                    partSlots[2 * next + 1] = value(at);
                    next++;
                }
            }
            return new Shard(partHashes, partSlots);
        }
    }
}
