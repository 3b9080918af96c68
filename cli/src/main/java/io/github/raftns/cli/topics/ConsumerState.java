package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Holds what one broker stores about consumers.
 *
 * @param groups the settings of each group, without those that brokers create for themselves
 * @param offsets the offsets of each subscription, by queue id
 * @param broadcasts the subscriptions for which a broker of RocketMQ 5 has noted how far broadcasting consumers have
 *     pulled
 * @param requestModes whether to pop or pull, where that was set; empty before RocketMQ 5
 */
record ConsumerState(
        SortedMap<String, GroupSettings> groups,
        Set<Subscription> forbidden,
        Map<Subscription, Map<Integer, Long>> offsets,
        Set<Subscription> broadcasts,
        Optional<Map<Subscription, JsonNode>> requestModes) {
    private static final Pattern SYSTEM_GROUP = Pattern.compile(
            "CID_RMQ_SYS_.*|CID_ONSAPI_(PERMISSION|OWNER|PULL)|CID_ONS-HTTP-PROXY|TOOLS_CONSUMER|FILTERSRV_CONSUMER|SELF_TEST_C_GROUP");

    static boolean isSystemGroup(String group) {
        return SYSTEM_GROUP.matcher(group).matches();
    }

    /** Returns the subscriptions of running and stopped groups. Broadcasting ones store none, and are missing. */
    Stream<Subscription> subscriptions() {
        return subscriptionsOfAnyGroup().filter(subscription -> groups.containsKey(subscription.group()));
    }

    /** Also returns the subscriptions of groups that were deleted, or that run although this broker lacks them. */
    Stream<Subscription> subscriptionsOfAnyGroup() {
        return Stream.concat(offsets.keySet().stream(), requestModes.orElse(Map.of()).keySet().stream())
                .filter(subscription -> !isSystemGroup(subscription.group()))
                .distinct();
    }

    /**
     * Returns the groups that keep their offsets themselves, as broadcasting ones do. A group's first heartbeat creates
     * its retry topic, so any group with that topic but no offset on the broker is one.
     */
    Stream<String> groupsWithOwnOffsets(Set<TopicName> topics) {
        Set<String> names = topics.stream().map(TopicName::value).collect(Collectors.toSet());
        Set<String> withOffsets = subscriptions().map(Subscription::group).collect(Collectors.toSet());
        Set<String> broadcasting = broadcasts.stream().map(Subscription::group).collect(Collectors.toSet());
        return groups.keySet().stream()
                .filter(group -> broadcasting.contains(group)
                        || (names.contains(Subscription.RETRY_PREFIX + group) && !withOffsets.contains(group)));
    }

    OptionalLong offset(Subscription subscription, int queue) {
        Long offset = offsets.getOrDefault(subscription, Map.of()).get(queue);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    boolean lacksOffset(Subscription subscription, int queue) {
        return offset(subscription, queue).orElse(-1) < 0;
    }

    /**
     * Returns the groups to write to the target: those that it lacks, and those that it has only created with defaults
     * for a consumer's heartbeat. Such a consumer also stores an offset in its retry topic, which does not count as
     * use.
     */
    List<String> groupsToWriteIn(ConsumerState target) {
        Set<String> inUse = target.offsets.keySet().stream()
                .filter(subscription -> !subscription.isOfRetries())
                .map(Subscription::group)
                .collect(Collectors.toSet());
        return groups.keySet().stream()
                .filter(group -> {
                    GroupSettings present = target.groups.get(group);
                    return present == null
                            || (!inUse.contains(group)
                                    && present.areDefaults()
                                    && !groups.get(group).differingKeys(present).isEmpty());
                })
                .toList();
    }
}
