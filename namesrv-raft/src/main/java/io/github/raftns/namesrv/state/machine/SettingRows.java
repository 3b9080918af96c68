package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.store.Reads;

/**
 * Applies changes to the cluster-wide settings, and reads them for the commands that depend on them. They are
 * replicated because they change what applying a command does. Called by {@link CommandApplier}; stateless.
 */
final class SettingRows {
    private SettingRows() {}

    /** Sets the values. The outcome counts the settings written, including those that already had their value. */
    static Outcome change(Entry entry, ChangeSettings command) {
        long set = 0;
        for (var value : command.values().entrySet()) {
            if (command.initial() && entry.rows().get(RowKeys.setting(value.getKey())) != null) {
                continue;
            }
            entry.write(new RouteChange.SettingPut(value.getKey(), value.getValue()));
            set++;
        }
        return entry.applied(set);
    }

    static boolean isOn(Reads rows, ClusterSetting setting) {
        byte[] key = RowKeys.setting(setting);
        byte[] value = rows.get(key);
        return value == null
                ? setting.defaultValue()
                : RowValues.setting(key, value).on();
    }
}
