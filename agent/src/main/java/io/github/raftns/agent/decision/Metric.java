package io.github.raftns.agent.decision;

/** Lists the numbers that the MBean, Micrometer and Spring Boot's health page show. */
public enum Metric {
    INSTANCES("Instances", "instances", false, "The running client instances that the agent serves."),
    INSTANCES_WITH_PUSHES(
            "InstancesWithPushes",
            "instances.with.pushes",
            false,
            "The client instances to which a node pushes routes."),
    INSTANCES_WITHOUT_NAMESERVER(
            "InstancesWithoutNameServer",
            "instances.without.nameserver",
            false,
            "The client instances that no NameServer answers."),
    AVOIDED_BROKERS("AvoidedBrokerCount", "avoided.brokers", false, "The broker names that sends now avoid."),
    PUSHED_ROUTES("PushedRoutes", "pushed.routes", true, "The routes that a node has announced as new or changed."),
    NAMESERVER_MOVES("NameServerMoves", "nameserver.moves", true, "The moves of an instance to another NameServer."),
    AVOIDANCES("Avoidances", "avoidances", true, "How often sends have begun to avoid a broker."),
    TRIAL_SENDS("TrialSends", "trial.sends", true, "The sends that were directed to an avoided broker to try it."),
    RESENDS("Resends", "resends", true, "The sends that were repeated because of the option resendAfter.");

    public final String attribute;
    public final String meterName;
    public final boolean isCounter;
    public final String description;

    Metric(String attribute, String meterSuffix, boolean isCounter, String description) {
        this.attribute = attribute;
        this.meterName = "raftns.agent." + meterSuffix;
        this.isCounter = isCounter;
        this.description = description;
    }
}
