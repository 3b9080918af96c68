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
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Applies changes to a {@link Configuration} and builds the next one, which shares the unchanged items. Used by
 * {@link ViewEdit}, on its thread.
 */
final class ConfigurationEdit {
    private final Configuration before;
    private final Map<KvNamespace, PSortedMap<String, KvValue>> touched = new HashMap<>();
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
        KvValue replaced = items(item.namespace()).get(item.key());
        replace(item, items(item.namespace()).plus(item.key(), value));
        weightChange += RowWeight.of(item, value) - (replaced == null ? 0 : RowWeight.of(item, replaced));
    }

    /** Changes nothing when there is no such item. */
    void remove(KvKey item) {
        KvValue removed = items(item.namespace()).get(item.key());
        if (removed != null) {
            replace(item, items(item.namespace()).minus(item.key()));
            weightChange -= RowWeight.of(item, removed);
        }
    }

    /** Creates the namespace if it does not exist yet. */
    void put(KvNamespace namespace) {
        if (before.items(namespace) == null && !touched.containsKey(namespace)) {
            touched.put(namespace, TreePMap.empty());
            weightChange += RowWeight.of(namespace);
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

    private void replace(KvKey changed, PSortedMap<String, KvValue> items) {
        if (changed.namespace().equals(OuterAddressMapping.NAMESPACE)) {
            changedMappings.add(changed.key());
        }
        put(changed.namespace());
        touched.put(changed.namespace(), items);
    }

    private PSortedMap<String, KvValue> items(KvNamespace namespace) {
        return touched.getOrDefault(namespace, before.itemsToChange(namespace));
    }
}
