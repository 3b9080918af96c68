package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.ChangeRules;
import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.server.handler.ConfigRefused;
import io.github.raftns.namesrv.server.handler.NodeConfiguration;
import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.rpc.model.ClusterSetting;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lets the request handlers show this node's configuration and validate changes to it. Immutable. */
final class ConfiguredNode implements NodeConfiguration {
    private final SortedMap<String, String> effective;
    private final ChangeRules rules;

    ConfiguredNode(NodeConfig config) {
        this.effective = config.effective();
        this.rules = config.changeRules();
    }

    @Override
    public SortedMap<String, String> values(ClusterSettings settings) {
        SortedMap<String, String> shown = new TreeMap<>(effective);
        for (ClusterSetting setting : ClusterSetting.values()) {
            shown.put(setting.key(), Boolean.toString(settings.isOn(setting)));
        }
        return shown;
    }

    @Override
    public SortedMap<ClusterSetting, Boolean> validate(SortedMap<String, String> properties) throws ConfigRefused {
        Optional<String> locked = rules.lockedAmong(properties.keySet());
        if (locked.isPresent()) {
            throw ConfigRefused.locked(locked.get());
        }
        try {
            return rules.parseChanges(properties);
        } catch (ConfigFault wrong) {
            throw ConfigRefused.invalid(wrong);
        }
    }
}
