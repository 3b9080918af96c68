package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Checks that once all faults are healed, the routes have what the running brokers hold and nothing of their former
 * processes. As in stock, a topic that a process gave up stays, unless {@code deleteTopicWithBrokerRegistration} is on.
 * So may those of a predecessor that the nodes cannot tell from it.
 */
final class FinalRoutesInvariant implements Invariant {
    private final GroundTruth truth;

    FinalRoutesInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void quiet() {
        List<String> differences = differences();
        if (!differences.isEmpty()) {
            throw new Violation("routes follow what brokers hold", differences.get(0));
        }
    }

    /** Describes each broker whose routes are not yet as they must become. */
    List<String> differences() {
        RouteView view = truth.view();
        boolean dropsOmitted =
                view.configuration().settings().isOn(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION);
        List<String> differences = new ArrayList<>();
        for (SimulatedBroker broker : truth.brokers()) {
            for (BrokerIdentity identity : broker.identities()) {
                Set<TopicName> held = broker.holds(identity);
                Set<TopicName> allowed = dropsOmitted && !broker.manner().isNative() ? held : broker.mayBeRouted();
                List<TopicName> routed = view.topicsOf(identity.name()).names();
                if (view.member(identity.key()) == null || !routed.containsAll(held) || !allowed.containsAll(routed)) {
                    differences.add(identity + " holds " + held + ", and its routes have " + routed);
                } else if (view.group(identity.name()).row().hasFormerTopics()) {
                    differences.add(identity + " is still asked for its whole table");
                } else if (view.member(identity.key()).dataVersion().counter()
                        > broker.dataVersion().counter()) {
                    differences.add(identity + " still has the data version of a former process");
                }
            }
        }
        return differences;
    }
}
