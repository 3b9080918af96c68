package io.github.raftns.agent.stock;

import java.util.AbstractMap;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Passes every call on to another map, and reports those of {@link #put} and {@link #remove(Object)}. */
final class ObservedMap<K, V> extends AbstractMap<K, V> implements ConcurrentMap<K, V> {
    private final ConcurrentMap<K, V> map;
    private final BiConsumer<K, V> afterPut;
    private final Consumer<Object> afterRemove;

    /** The listeners run on the caller's thread, and must not throw. */
    ObservedMap(ConcurrentMap<K, V> map, BiConsumer<K, V> afterPut, Consumer<Object> afterRemove) {
        this.map = map;
        this.afterPut = afterPut;
        this.afterRemove = afterRemove;
    }

    @Override
    public V put(K key, V value) {
        V former = map.put(key, value);
        afterPut.accept(key, value);
        return former;
    }

    @Override
    public V remove(Object key) {
        V former = map.remove(key);
        if (former != null) {
            afterRemove.accept(key);
        }
        return former;
    }

    @Override
    public boolean remove(Object key, Object value) {
        return map.remove(key, value);
    }

    @Override
    public V get(Object key) {
        return map.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return map.containsKey(key);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return map.entrySet();
    }

    @Override
    public V putIfAbsent(K key, V value) {
        return map.putIfAbsent(key, value);
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        return map.replace(key, expected, value);
    }

    @Override
    public V replace(K key, V value) {
        return map.replace(key, value);
    }
}
