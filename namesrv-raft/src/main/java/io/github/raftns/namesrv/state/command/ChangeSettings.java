package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.ClusterSetting;
import java.util.Collections;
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
}
