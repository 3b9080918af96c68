package io.github.raftns.namesrv.broker.address;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.view.RouteView;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;

/**
 * Maps keys from the requests of brokers to values in memory, and bounds the bytes of the entries that the replicated
 * state does not know. The least recently written of those go first. Known entries stay, because the state's quota
 * bounds their number, so made-up names cannot push out real ones.
 *
 * <p>Not thread-safe.
 *
 * <p>The maps of senders, of heartbeats and of starting replicas each keep about 5 MiB of unknown entries.
 */
public final class BoundedMap<K, V> {
    /** About 9,000 entries with ordinary names. */
    private static final long UNKNOWN_BYTES_MAX = 4 << 20;

    /** An eviction walks all entries, so it runs only after this much growth. */
    private static final long GROWTH_BYTES_MAX = 1 << 20;

    /** The heap size of an entry's objects, without the characters of its names. */
    private static final long ENTRY_BYTES = 384;

    private record Slot<K, V>(K key, V value, long bytes, long sequence) {}

    private final SortedMap<K, Slot<K, V>> slots;
    private final ToLongBiFunction<K, V> characters;
    private final BiPredicate<K, V> isKnown;
    private long sequence;
    private long growthBytes;

    /** @param characters returns the total length of all names in an entry */
    public BoundedMap(Comparator<K> order, ToLongBiFunction<K, V> characters, BiPredicate<K, V> isKnown) {
        this.slots = new TreeMap<>(order);
        this.characters = characters;
        this.isKnown = isKnown;
    }

    /** Returns a map of brokers whose values hold no names. */
    public static <V> BoundedMap<BrokerSender, V> ofBrokers(Supplier<RouteView> views) {
        return new BoundedMap<>(
                Comparator.comparing(BrokerSender::name).thenComparing(BrokerSender::address),
                (broker, value) -> (long) broker.name().value().length()
                        + broker.address().value().length(),
                (broker, value) -> views.get().hasBrokerAt(broker.name(), broker.address()));
    }

    /** Returns null if there is no such entry. */
    public V get(K key) {
        Slot<K, V> slot = slots.get(key);
        return slot == null ? null : slot.value();
    }

    /** Returns the entries from a key on, in order, for as long as their keys match. */
    public Map<K, V> range(K first, Predicate<K> matches) {
        Map<K, V> found = new LinkedHashMap<>();
        for (Slot<K, V> slot : slots.tailMap(first).values()) {
            if (!matches.test(slot.key())) {
                break;
            }
            found.put(slot.key(), slot.value());
        }
        return found;
    }

    public void put(K key, V value) {
        long bytes = ENTRY_BYTES + Character.BYTES * characters.applyAsLong(key, value);
        Slot<K, V> former = slots.remove(key); // or the map would keep the former key's copy of the names
        slots.put(key, new Slot<>(key, value, bytes, sequence++));
        growthBytes += Math.max(0, bytes - (former == null ? 0 : former.bytes()));
        if (growthBytes > GROWTH_BYTES_MAX) {
            growthBytes = 0;
            evict();
        }
    }

    public void remove(K key) {
        slots.remove(key);
    }

    public void removeIf(BiPredicate<K, V> condition) {
        slots.values().removeIf(slot -> condition.test(slot.key(), slot.value()));
    }

    /** Changes the values that match. Their names must stay as they are. */
    public void replaceIf(Predicate<V> matches, UnaryOperator<V> change) {
        slots.replaceAll((key, slot) -> matches.test(slot.value())
                ? new Slot<>(key, change.apply(slot.value()), slot.bytes(), slot.sequence())
                : slot);
    }

    private void evict() {
        List<Slot<K, V>> newestFirst = slots.values().stream()
                .filter(slot -> !isKnown.test(slot.key(), slot.value()))
                .sorted(Comparator.comparingLong(slot -> -slot.sequence()))
                .toList();
        long bytes = 0;
        for (Slot<K, V> slot : newestFirst) {
            bytes += slot.bytes();
            if (bytes > UNKNOWN_BYTES_MAX) {
                slots.remove(slot.key());
            }
        }
    }
}
