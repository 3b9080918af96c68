package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.ClusterSetting;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the cluster settings as the log has set them.
 *
 * @param explicit those that were set; the others have their defaults; sorted, unmodifiable
 */
public record ClusterSettings(SortedMap<ClusterSetting, Boolean> explicit) {
    /** None was set. */
    public static final ClusterSettings DEFAULT = new ClusterSettings(new TreeMap<>());

    public ClusterSettings {
        explicit = Collections.unmodifiableSortedMap(new TreeMap<>(explicit));
    }

    /** Returns the value in effect. */
    public boolean isOn(ClusterSetting setting) {
        return explicit.getOrDefault(setting, setting.defaultValue());
    }

    /** Returns a copy in which this setting has this value. */
    public ClusterSettings with(ClusterSetting setting, boolean on) {
        SortedMap<ClusterSetting, Boolean> more = new TreeMap<>(explicit);
        more.put(setting, on);
        return new ClusterSettings(more);
    }
}
