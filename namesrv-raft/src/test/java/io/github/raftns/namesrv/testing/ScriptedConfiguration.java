package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.server.handler.ConfigRefused;
import io.github.raftns.namesrv.server.handler.NodeConfiguration;
import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.rpc.model.ClusterSetting;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Fakes a configuration with two keys. Cluster settings can be changed, {@code kvConfigPath} is locked, and any other
 * key is invalid.
 */
final class ScriptedConfiguration implements NodeConfiguration {
    @Override
    public SortedMap<String, String> values(ClusterSettings settings) {
        SortedMap<String, String> shown = new TreeMap<>();
        shown.put("orderMessageEnable", Boolean.toString(settings.isOn(ClusterSetting.ORDER_MESSAGE_ENABLE)));
        shown.put("listenPort", "9876");
        return shown;
    }

    @Override
    public SortedMap<ClusterSetting, Boolean> validate(SortedMap<String, String> properties) throws ConfigRefused {
        if (properties.containsKey("kvConfigPath")) {
            throw ConfigRefused.locked("kvConfigPath");
        }
        SortedMap<ClusterSetting, Boolean> switches = new TreeMap<>();
        for (var property : properties.entrySet()) {
            ClusterSetting setting = ClusterSetting.ofKey(property.getKey())
                    .orElseThrow(
                            () -> ConfigRefused.invalid(new IllegalArgumentException(property.getKey() + " is wrong")));
            switches.put(setting, Boolean.valueOf(property.getValue()));
        }
        return switches;
    }
}
