package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Printable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates an {@code UPDATE_NAMESRV_CONFIG} request (code 318), which may change cluster settings and nothing else. No
 * setting of a single node changes while it runs, so nothing is ever written to a file, and no value can inject a line
 * into one. Immutable.
 */
public final class ChangeRules {
    /** The keys that the stock server locks whatever its configuration says. */
    private static final List<String> ALWAYS_LOCKED =
            List.of("configBlackList", "configStorePath", "kvConfigPath", "rocketmqHome");

    private final Set<String> locked;
    private final EffectiveValues values;

    /** @param locked the keys that the operator has locked, in addition to {@link #ALWAYS_LOCKED} */
    ChangeRules(Set<String> locked, EffectiveValues values) {
        this.values = values;
        this.locked = Stream.concat(locked.stream(), ALWAYS_LOCKED.stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the first locked key in sorted order, if the given keys include one. */
    public Optional<String> lockedAmong(Set<String> keys) {
        return keys.stream().filter(locked::contains).sorted().findFirst();
    }

    /**
     * Parses the requested changes. One invalid item fails all of them.
     *
     * @throws ConfigFault with a one-line reason for the first invalid key in sorted order
     */
    public SortedMap<ClusterSetting, Boolean> parseChanges(SortedMap<String, String> properties) throws ConfigFault {
        SortedMap<ClusterSetting, Boolean> changes = new TreeMap<>();
        for (var property : properties.entrySet()) {
            Setting<?> setting = Settings.all().get(property.getKey());
            if (setting == null) {
                throw new ConfigFault("unknown key " + Printable.excerpt(property.getKey())
                        + UnknownName.hint(UnknownName.nearest(
                                property.getKey(), Settings.all().keySet())));
            }
            setting.parse(property.getValue());
            Optional<ClusterSetting> clusterWide = ClusterSetting.ofKey(setting.key());
            if (clusterWide.isEmpty()) {
                throw new ConfigFault(cannotChange(setting));
            }
            changes.put(clusterWide.get(), Setting.of(clusterWide.get()).parse(property.getValue()));
        }
        return changes;
    }

    private String cannotChange(Setting<?> setting) {
        if (setting.scope() == Scope.NONE) {
            return setting.key() + " has no effect here (" + setting.why() + "), so it cannot be changed";
        }
        String place = values.override(setting.key()).orElse("file");
        return setting.key() + " cannot be changed while a node runs; change it in the node's " + place
                + " and start the node again";
    }
}
