package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.BrokerName;
import java.util.List;
import java.util.Set;

/**
 * Holds what the user asks of {@code spread}.
 *
 * @param targets as they were typed, so one may be a list of names
 */
public record SpreadRequest(
        BrokerName source,
        List<BrokerName> targets,
        TopicSelection topics,
        Set<String> excludedGroups,
        Set<DeliverySetting> ignoredSettings,
        boolean ignoresOuterAddresses,
        boolean ignoresStoppedGroups) {}
