package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;

/** Finds the brokers that report a topic but are refused by the leader because the route table is full. Any thread. */
@FunctionalInterface
public interface RefusedReports {
    /** Returns none on a node that does not lead. */
    List<BrokerIdentity> of(TopicName topic);
}
