package io.github.raftns.cli.topics;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Holds the settings of a consumer group. It keeps all fields, so that those of any release can be written to another
 * broker unchanged.
 */
record GroupSettings(SortedMap<String, Object> fields) {
    static final GroupSettings NONE = new GroupSettings(Collections.emptySortedMap());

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

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    GroupSettings {}

    int retryQueues() {
        return fields.get("retryQueueNums") instanceof Integer count ? count : 0;
    }

    boolean isOrderly() {
        return Boolean.TRUE.equals(fields.get("consumeMessageOrderly"));
    }

    boolean forbidsReading() {
        return Boolean.FALSE.equals(fields.get("consumeEnable"));
    }

    Map<?, ?> attributes() {
        return fields.get("attributes") instanceof Map<?, ?> attributes ? attributes : Map.of();
    }

    boolean areDefaults() {
        return DEFAULTS.entrySet().stream()
                .allMatch(usual ->
                        usual.getValue().equals(String.valueOf(fields.getOrDefault(usual.getKey(), usual.getValue()))));
    }

    /** Only a setting that both releases know can differ. */
    List<String> differingKeys(GroupSettings other) {
        return fields.keySet().stream()
                .filter(key -> other.fields().containsKey(key)
                        && !Objects.equals(fields.get(key), other.fields().get(key)))
                .toList();
    }
}
