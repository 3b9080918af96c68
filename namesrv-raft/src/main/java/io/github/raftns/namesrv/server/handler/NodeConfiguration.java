package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.rpc.model.ClusterSetting;
import java.util.SortedMap;

/** Gives {@link ConfigHandler} access to this node's configuration. Implementations are thread-safe and never block. */
public interface NodeConfiguration {
    /**
     * Returns every key that has a value, sorted, with secrets masked.
     *
     * @param settings the current cluster-wide settings
     */
    SortedMap<String, String> values(ClusterSettings settings);

    /**
     * Validates an update and returns the cluster settings to set. Nothing else can change while a node runs.
     *
     * @throws ConfigRefused if any property cannot be changed; then none is
     */
    SortedMap<ClusterSetting, Boolean> validate(SortedMap<String, String> properties) throws ConfigRefused;
}
