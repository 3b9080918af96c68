package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.TopicSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that once all faults are healed, the routes are exactly what the running brokers hold. Only a native broker
 * keeps the topics that its process has given up.
 */
final class FinalRoutesInvariant implements Invariant {
    private final GroundTruth truth;

    FinalRoutesInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void quiet() {
        requireNone(differences());
    }

    /** Checks what must hold after two registration periods: all but the removal of surplus topics. */
    void requireNothingMissing() {
        requireNone(find(this::missing));
    }

    /** Describes each broker whose routes are not yet as they must become. */
    List<String> differences() {
        return find(identity -> missing(identity).or(() -> surplus(identity)));
    }

    private static void requireNone(List<String> differences) {
        if (!differences.isEmpty()) {
            throw new Violation("routes follow what brokers hold", differences.get(0));
        }
    }

    private List<String> find(Function<BrokerIdentity, Optional<String>> check) {
        return truth.brokers().stream()
                .flatMap(broker -> broker.identities().stream())
                .flatMap(identity -> check.apply(identity).map(text -> identity + " " + text).stream())
                .toList();
    }

    private Optional<String> missing(BrokerIdentity identity) {
        SimulatedBroker broker = truth.owner(identity);
        ReplicaRecord replica = truth.view().replica(identity.key());
        if (replica == null || replica.isFenced() || !replica.identity().equals(identity)) {
            return Optional.of("runs, and its id has " + replica);
        }
        if (replica.dataVersion().counter() > broker.dataVersion().counter()) {
            return Optional.of("still has the data version of a former process");
        }
        TopicSet wrong = broker.has(identity).differenceFrom(truth.view().topicsOf(identity.name()));
        return wrong.isEmpty() || !identity.id().isMaster()
                ? Optional.empty()
                : Optional.of("has topics that are missing or differ in the routes: " + wrong.names());
    }

    private Optional<String> surplus(BrokerIdentity identity) {
        if (!identity.id().isMaster()) {
            return Optional.empty();
        }
        SimulatedBroker broker = truth.owner(identity);
        GroupView group = truth.view().group(identity.name());
        TopicSet surplus = broker.manner().isNative()
                ? group.topics().without(broker.everHad())
                : group.topics().missingFrom(broker.has(identity));
        if (!surplus.isEmpty()) {
            return Optional.of("lacks topics that lead to it: " + surplus.names());
        }
        return group.row().hasFormerTopics() ? Optional.of("is still asked for its whole table") : Optional.empty();
    }
}
