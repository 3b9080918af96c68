package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicSet;
import java.util.Optional;

/**
 * Remembers that the stored topics, apart from those that an operator has pinned, have equalled a broker's report.
 * While they still do, the broker need not send its table again.
 *
 * @param topics the view's topics at that time
 */
record EqualTable(DataVersion version, TopicSet topics) {
    /** Returns nothing if the stored topics differ from the report. */
    static Optional<EqualTable> of(GroupView group, Registration report) {
        TopicSet reported = report.table().topics();
        boolean isEqual = group.takesTopicsFrom(report.broker(), report.actingMaster())
                && reported.differenceFrom(group.topics()).isEmpty()
                && group.topics().missingFrom(reported).withoutPinned().isEmpty();
        return isEqual ? Optional.of(new EqualTable(report.table().version(), group.topics())) : Optional.empty();
    }

    /** Returns the result for a table that the leader has compared in this node's place. */
    static Optional<EqualTable> ofOffered(GroupView group, PendingRegistration offered) {
        BrokerIdentity broker = offered.broker();
        return group.takesTopicsFrom(broker, offered.request().actingMaster())
                ? Optional.of(new EqualTable(group.replicas().get(broker.id()).dataVersion(), group.topics()))
                : Optional.empty();
    }

    boolean holdsIn(RouteView view, BrokerName name) {
        return view.topicsOf(name).equals(topics);
    }
}
