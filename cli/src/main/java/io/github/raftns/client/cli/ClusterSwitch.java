package io.github.raftns.client.cli;

/**
 * Lists the properties of a stock NameServer that apply to a whole raftns cluster, because they decide what every node
 * answers.
 */
enum ClusterSwitch {
    ORDER_MESSAGES("orderMessageEnable", false),
    RETURN_ORDER_CONFIGURATION("returnOrderTopicConfigToBroker", true),
    ACTING_MASTER("supportActingMaster", false),
    ALL_TOPIC_LIST("enableAllTopicList", true),
    TOPIC_LIST("enableTopicList", true),
    NOTIFY_MIN_BROKER_ID("notifyMinBrokerIdChanged", false),
    DELETE_TOPIC_WITH_REGISTRATION("deleteTopicWithBrokerRegistration", false);

    private final String key;
    private final boolean stockDefault;

    ClusterSwitch(String key, boolean stockDefault) {
        this.key = key;
        this.stockDefault = stockDefault;
    }

    String key() {
        return key;
    }

    /** What stock does where the property is not set, also in versions that do not have it. */
    String stockDefault() {
        return Boolean.toString(stockDefault);
    }
}
