package io.github.raftns.e2e.it;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.testkit.Group;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs gRPC clients through one release of RocketMQ's proxy. {@code AgentInProxyE2E} has the others, and local mode. */
@Tag(Group.COMPAT)
@Tag(Group.SLOW)
@Timeout(600)
final class AgentInProxyIT {
    @Test
    void theProxyGetsPushedRoutesAvoidsAPausedBrokerAndMovesNoMessageGroup() throws Exception {
        try (Lab lab = Lab.open("agent-in-proxy")) {
            ProxyScenario scenario = new ProxyScenario(lab, "5.5.0", 1);
            scenario.aNewTopicAndANewBrokerReachTheProxy();
            scenario.onlyOrdinarySendsAvoidAPausedBroker();
            scenario.aKilledBrokerKeepsItsMessageGroupsUntilTheProxyPolls();
        }
    }
}
