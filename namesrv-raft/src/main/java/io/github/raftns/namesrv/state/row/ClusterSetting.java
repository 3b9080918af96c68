package io.github.raftns.namesrv.state.row;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.Optional;

/**
 * Lists the settings that are replicated, because they decide what the state machine does or what every node answers.
 * The number is part of the log and row formats and is never reused. The key is the property in the configuration file
 * and in {@code UPDATE_NAMESRV_CONFIG} (code 318) and {@code GET_NAMESRV_CONFIG} (code 319).
 */
public enum ClusterSetting {
    /** A route ({@code GET_ROUTEINFO_BY_TOPIC}, code 105) carries the topic's order configuration. */
    ORDER_MESSAGE_ENABLE(1, "orderMessageEnable", false, Membership.FIRST_FEATURE_LEVEL),
    /** {@code REGISTER_BROKER} (code 103) is answered with the order configuration of all topics. */
    RETURN_ORDER_TOPIC_CONFIG_TO_BROKER(2, "returnOrderTopicConfigToBroker", true, Membership.FIRST_FEATURE_LEVEL),
    /** A route shows the smallest slave of a group without a master under id 0. */
    SUPPORT_ACTING_MASTER(3, "supportActingMaster", false, Membership.FIRST_FEATURE_LEVEL),
    /** {@code GET_ALL_TOPIC_LIST_FROM_NAMESERVER} (code 206) is served. */
    ENABLE_ALL_TOPIC_LIST(4, "enableAllTopicList", true, Membership.FIRST_FEATURE_LEVEL),
    /** {@code GET_TOPICS_BY_CLUSTER} (code 224) and the three unit topic listings (codes 311 to 313) are served. */
    ENABLE_TOPIC_LIST(5, "enableTopicList", true, Membership.FIRST_FEATURE_LEVEL),
    /** Replicas of a group get {@code NOTIFY_MIN_BROKER_ID_CHANGE} (code 905) when its smallest id changes. */
    NOTIFY_MIN_BROKER_ID_CHANGED(6, "notifyMinBrokerIdChanged", false, Membership.FIRST_FEATURE_LEVEL),
    /** A broker name loses the topics that a complete registration no longer lists. */
    DELETE_TOPIC_WITH_BROKER_REGISTRATION(
            7, "deleteTopicWithBrokerRegistration", false, Membership.FIRST_FEATURE_LEVEL),
    /** Not in stock: another address or cluster cannot take over the name and id of a live broker. */
    STRICT_BROKER_NAMES(8, "raft.strictBrokerNames", false, Membership.FIRST_FEATURE_LEVEL),
    /** A replica that is not in sync may be elected if no other is alive. */
    ELECT_UNCLEAN_MASTER(9, "enableElectUncleanMaster", false, FailoverGroup.FEATURE_LEVEL),
    /** Brokers get {@code NOTIFY_BROKER_ROLE_CHANGED} (code 1008) after an election. */
    NOTIFY_BROKER_ROLE_CHANGED(10, "notifyBrokerRoleChanged", true, FailoverGroup.FEATURE_LEVEL),
    /**
     * Not in stock: routes list their queues in stock's order, and not by broker name. A new cluster stores it as on.
     * An existing cluster keeps its order, because a running Go producer ignores a change of the order alone and would
     * disagree with producers that start later.
     */
    STOCK_QUEUE_ORDER(11, "raft.stockQueueOrder", false, Membership.FOURTH_FEATURE_LEVEL),
    /** Not in stock: no client of the outer port uses the VIP channel, so outer addresses may be 2 ports apart. */
    OUTER_WITHOUT_VIP_CHANNEL(12, OuterAddressMapping.WITHOUT_VIP_CHANNEL, false, Membership.FIFTH_FEATURE_LEVEL);

    private final int number;
    private final String key;
    private final boolean defaultValue;
    private final int level;

    ClusterSetting(int number, String key, boolean defaultValue, int level) {
        this.number = number;
        this.key = key;
        this.defaultValue = defaultValue;
        this.level = level;
    }

    public int number() {
        return number;
    }

    public String key() {
        return key;
    }

    /** Returns the lowest feature level at which it can be stored. */
    public int level() {
        return level;
    }

    /** The value until it is set. */
    public boolean defaultValue() {
        return defaultValue;
    }

    /** Returns the value that a new cluster gets unless its configuration file has another. */
    public boolean initialValue() {
        return defaultValue || this == STOCK_QUEUE_ORDER;
    }

    /** @throws IllegalArgumentException for a number that no release has used */
    public static ClusterSetting of(long number) {
        for (ClusterSetting setting : values()) {
            if (setting.number == number) {
                return setting;
            }
        }
        throw new IllegalArgumentException("unknown cluster setting " + number);
    }

    /** Empty when the key is none of these. */
    public static Optional<ClusterSetting> ofKey(String key) {
        for (ClusterSetting setting : values()) {
            if (setting.key.equals(key)) {
                return Optional.of(setting);
            }
        }
        return Optional.empty();
    }
}
