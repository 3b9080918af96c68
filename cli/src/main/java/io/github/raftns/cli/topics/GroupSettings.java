package io.github.raftns.cli.topics;

import io.github.raftns.cli.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares the settings of consumer groups. Only a setting that both releases know can differ. */
final class GroupSettings {
    /** A broker uses these settings when it creates a group for its first consumer. */
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("consumeEnable", "true"),
            Map.entry("consumeFromMinEnable", "true"),
            Map.entry("consumeBroadcastEnable", "true"),
            Map.entry("consumeMessageOrderly", "false"),
            Map.entry("consumeTimeoutMinute", "15"),
            Map.entry("retryQueueNums", "1"),
            Map.entry("retryMaxTimes", "16"),
            Map.entry("groupRetryPolicy", "{type=CUSTOMIZED}"),
            Map.entry("brokerId", "0"),
            Map.entry("whichBrokerWhenConsumeSlowly", "1"),
            Map.entry("notifyConsumerIdsChangedEnable", "true"),
            Map.entry("groupSysFlag", "0"),
            Map.entry("attributes", "{}"));

    private GroupSettings() {}

    static boolean areDefaults(JsonObject settings) {
        return DEFAULTS.entrySet().stream()
                .allMatch(usual -> usual.getValue()
                        .equals(String.valueOf(settings.fields().getOrDefault(usual.getKey(), usual.getValue()))));
    }

    static List<String> differingKeys(JsonObject one, JsonObject other) {
        return one.fields().keySet().stream()
                .filter(key -> other.fields().containsKey(key)
                        && !Objects.equals(one.fields().get(key), other.fields().get(key)))
                .toList();
    }
}
