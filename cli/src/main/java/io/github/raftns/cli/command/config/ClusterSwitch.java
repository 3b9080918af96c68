package io.github.raftns.cli.command.config;

import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.EnumSet;
import java.util.Set;

/** Lists the cluster settings, each with the value that a new cluster gets. A test compares them with a node's. */
public enum ClusterSwitch {
    ORDER_MESSAGES("orderMessageEnable", false, "Routes include the topic's order configuration."),
    RETURN_ORDER_CONFIGURATION(
            "returnOrderTopicConfigToBroker", true, "Replies to registrations include all order configuration."),
    ACTING_MASTER(
            "supportActingMaster", false, "A broker group without a master shows its lowest slave under brokerId 0."),
    ALL_TOPIC_LIST("enableAllTopicList", true, "The list of all topics is served."),
    TOPIC_LIST("enableTopicList", true, "The lists of a cluster's topics and of unit topics are served."),
    NOTIFY_MIN_BROKER_ID(
            "notifyMinBrokerIdChanged", false, "Brokers are told when the lowest id of their broker group changes."),
    DELETE_TOPIC_WITH_REGISTRATION(
            "deleteTopicWithBrokerRegistration", false, "Every topic that a master no longer reports is removed."),
    STRICT_BROKER_NAMES("raft.strictBrokerNames", false, "A broker that claims the name of another is refused."),
    STOCK_QUEUE_ORDER(
            "raft.stockQueueOrder",
            true,
            "Routes list queues in stock's order. Stop Go producers before you change it."),
    OUTER_WITHOUT_VIP_CHANNEL(
            OuterAddressMapping.WITHOUT_VIP_CHANNEL,
            false,
            "No outer client uses the VIP channel, so outer ports may be 2 apart."),
    ELECT_UNCLEAN_MASTER(
            "enableElectUncleanMaster",
            false,
            "A replica outside the SyncStateSet may be elected, which loses messages."),
    NOTIFY_BROKER_ROLE("notifyBrokerRoleChanged", true, "Brokers are told of an election at once.");

    private final String key;
    private final boolean defaultValue;
    private final String meaning;

    ClusterSwitch(String key, boolean defaultValue, String meaning) {
        this.key = key;
        this.defaultValue = defaultValue;
        this.meaning = meaning;
    }

    /** Returns those that a stock NameServer has too, with the same defaults. */
    public static Set<ClusterSwitch> ofStock() {
        return EnumSet.of(
                ORDER_MESSAGES,
                RETURN_ORDER_CONFIGURATION,
                ACTING_MASTER,
                ALL_TOPIC_LIST,
                TOPIC_LIST,
                NOTIFY_MIN_BROKER_ID,
                DELETE_TOPIC_WITH_REGISTRATION);
    }

    public String key() {
        return key;
    }

    /** Returns the default as a configuration shows it. */
    public String defaultValue() {
        return Boolean.toString(defaultValue);
    }

    String meaning() {
        return meaning;
    }
}
