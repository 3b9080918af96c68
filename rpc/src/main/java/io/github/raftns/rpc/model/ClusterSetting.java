package io.github.raftns.rpc.model;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the settings that are replicated, because they decide what the state machine does or what every node answers.
 * The number is part of the log and row formats and is never reused. The key is the property in the configuration file
 * and in {@code UPDATE_NAMESRV_CONFIG} (code 318) and {@code GET_NAMESRV_CONFIG} (code 319).
 */
public enum ClusterSetting {
    ORDER_MESSAGE_ENABLE(1, "orderMessageEnable", false, "Routes include the topic's order configuration."),
    RETURN_ORDER_TOPIC_CONFIG_TO_BROKER(
            2, "returnOrderTopicConfigToBroker", true, "Replies to registrations include all order configuration."),
    SUPPORT_ACTING_MASTER(
            3,
            "supportActingMaster",
            false,
            "A broker group without a master shows its lowest slave under brokerId 0."),
    ENABLE_ALL_TOPIC_LIST(4, "enableAllTopicList", true, "The list of all topics is served."),
    ENABLE_TOPIC_LIST(5, "enableTopicList", true, "The lists of a cluster's topics and of unit topics are served."),
    NOTIFY_MIN_BROKER_ID_CHANGED(
            6, "notifyMinBrokerIdChanged", false, "Brokers are told when the lowest id of their broker group changes."),
    DELETE_TOPIC_WITH_BROKER_REGISTRATION(
            7, "deleteTopicWithBrokerRegistration", false, "Every topic that a master no longer reports is removed."),
    STRICT_BROKER_NAMES(
            8,
            "raft.strictBrokerNames",
            false,
            "A broker that claims the name of another is refused, even if that one seems dead."),
    ELECT_UNCLEAN_MASTER(
            9,
            "enableElectUncleanMaster",
            false,
            "A replica outside the SyncStateSet may be elected, which loses messages."),
    NOTIFY_BROKER_ROLE_CHANGED(10, "notifyBrokerRoleChanged", true, "Brokers are told of an election at once."),
    /**
     * Without it, routes list their queues by broker name. A new cluster stores it as on. An existing cluster keeps its
     * order, because a running Go producer ignores a change of the order alone and would disagree with producers that
     * start later.
     */
    STOCK_QUEUE_ORDER(
            11,
            "raft.stockQueueOrder",
            false,
            "Routes list queues in stock's order. Stop Go producers before you change it."),
    OUTER_WITHOUT_VIP_CHANNEL(
            12,
            OuterAddressMapping.WITHOUT_VIP_CHANNEL,
            false,
            "No outer client uses the VIP channel, so outer ports may be 2 apart.");

    private final int number;
    private final String key;
    private final boolean defaultValue;

    private final String meaning;

    ClusterSetting(int number, String key, boolean defaultValue, String meaning) {
        this.number = number;
        this.key = key;
        this.defaultValue = defaultValue;

        this.meaning = meaning;
    }

    /** Returns those that a stock NameServer has too, with the same defaults. */
    public static Set<ClusterSetting> ofStock() {
        return EnumSet.range(ORDER_MESSAGE_ENABLE, DELETE_TOPIC_WITH_BROKER_REGISTRATION);
    }

    public int number() {
        return number;
    }

    public String key() {
        return key;
    }

    /** Returns the sentence with which {@code ns config} says what the value true means. */
    public String meaning() {
        return meaning;
    }

    /** Returns the value until it is set. */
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

    /** Returns empty if the key is not that of a cluster setting. */
    public static Optional<ClusterSetting> ofKey(String key) {
        for (ClusterSetting setting : values()) {
            if (setting.key.equals(key)) {
                return Optional.of(setting);
            }
        }
        return Optional.empty();
    }
}
