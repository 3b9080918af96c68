package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.model.ClusterSetting;
import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes cluster settings.
 *
 * @param values sorted, unmodifiable
 * @param initial whether to change only settings that were never set, as for the values of a configuration file
 */
public record ChangeSettings(SortedMap<ClusterSetting, Boolean> values, boolean initial) implements Command {
    public ChangeSettings {
        Objects.requireNonNull(values, "values");
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    @Override
    public int requiredLevel() {
        return values.keySet().stream().mapToInt(ClusterSetting::level).max().orElse(Membership.FIRST_FEATURE_LEVEL);
    }

    @Override
    public String description() {
        return values.keySet().stream()
                .max(Comparator.comparingInt(ClusterSetting::level))
                .map(setting -> "the setting " + setting.key())
                .orElse("a change of settings");
    }
}
