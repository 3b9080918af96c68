package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.command.ClusterSettings;
import java.util.SortedMap;

/** Port: the configuration of this node, as requests 318 and 319 see it. Any thread; never blocks. */
public interface NodeConfiguration {
    /**
     * Every key that has a value, with that value, sorted; secrets are masked.
     *
     * @param settings the switches of the whole cluster as they stand
     */
    SortedMap<String, String> values(ClusterSettings settings);

    /**
     * What a request to change all of these amounts to: the switches to set, for nothing else changes while a node
     * runs.
     *
     * @throws ConfigRefused when one of them cannot be changed, so that none is
     */
    SortedMap<ClusterSetting, Boolean> validate(SortedMap<String, String> properties) throws ConfigRefused;
}
