package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.machine.DifferenceContract;
import io.github.raftns.namesrv.state.machine.RegistrationDiffer;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import io.github.raftns.testkit.Group;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The difference that the leader proposes, under the state machine's own contract for differences. */
@Tag(Group.SIMULATION)
class RegistrationDifferenceContractE2E implements DifferenceContract {
    @Override
    public RegistrationDiffer differ() {
        return RegistrationDifferenceContractE2E::difference;
    }

    private static Optional<RegisterBroker> difference(
            List<RouteChange> rows, Registration registration, long leaderTimeMillis) {
        RouteViewHolder views = new RouteViewHolder();
        views.reset(AppliedPoint.START, rows::forEach);
        RegistrationDifference difference = RegistrationDifference.between(views.view(), registration);
        if (difference.isEmpty()) {
            return Optional.empty();
        }
        TopicTable whole = registration.table();
        // A refused registration is proposed whole, because strict names may be off when it arrives.
        TopicSet topics = difference.refusal().isPresent() ? whole.topics() : difference.topics();
        return Optional.of(new RegisterBroker(
                registration.withTable(new TopicTable(whole.version(), topics, whole.filterServers())),
                difference.base(),
                true,
                leaderTimeMillis));
    }
}
