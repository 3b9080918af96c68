package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies changes to a {@link Configuration} and builds the next one. A namespace is copied once, however many of its
 * items change, because a starting node puts all items in one batch. Used by {@link ViewEdit}, on its thread.
 */
final class ConfigurationEdit {
    private final Configuration before;
    private final Map<KvNamespace, SortedMap<String, KvValue>> touched = new HashMap<>();
    private final Set<String> changedMappings = new HashSet<>();
    private ClusterSettings settings;
    private Membership membership;
    private long weightChange;

    ConfigurationEdit(Configuration before) {
        this.before = before;
        this.settings = before.settings();
        this.membership = before.membership();
    }

    void put(KvKey item, KvValue value) {
        KvValue replaced = touch(item).put(item.key(), value);
        weightChange += RowWeight.of(item, value) - (replaced == null ? 0 : RowWeight.of(item, replaced));
    }

    /** Changes nothing when there is no such item. */
    void remove(KvKey item) {
        SortedMap<String, KvValue> items = touched.getOrDefault(item.namespace(), before.items(item.namespace()));
        if (items != null && items.containsKey(item.key())) {
            KvValue removed = touch(item).remove(item.key());
            weightChange -= RowWeight.of(item, removed);
        }
    }

    /** Creates the namespace if it does not exist yet. */
    void put(KvNamespace namespace) {
        if (before.items(namespace) == null) {
            touch(namespace);
        }
    }

    void set(ClusterSetting setting, boolean on) {
        settings = settings.with(setting, on);
    }

    void set(Membership next) {
        membership = next;
    }

    Configuration freeze() {
        boolean unchanged =
                touched.isEmpty() && settings.equals(before.settings()) && membership.equals(before.membership());
        return unchanged ? before : before.with(touched, changedMappings, settings, membership, weightChange);
    }

    private SortedMap<String, KvValue> touch(KvKey item) {
        if (item.namespace().equals(OuterAddressMapping.NAMESPACE)) {
            changedMappings.add(item.key());
        }
        return touch(item.namespace());
    }

    private SortedMap<String, KvValue> touch(KvNamespace namespace) {
        SortedMap<String, KvValue> items = touched.get(namespace);
        if (items == null) {
            SortedMap<String, KvValue> known = before.items(namespace);
            weightChange += known == null ? RowWeight.of(namespace) : 0;
            items = known == null ? new TreeMap<>() : new TreeMap<>(known);
            touched.put(namespace, items);
        }
        return items;
    }
}
