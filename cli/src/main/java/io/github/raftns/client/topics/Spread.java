package io.github.raftns.client.topics;

import io.github.raftns.client.node.BrokerConnector;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.SortedMap;

/** Plans the copy of one master's topics to another, and carries that plan out if asked. Planning writes nothing. */
public final class Spread {
    private final NameServers servers;
    private final BrokerConnector connector;
    private final RouteGroup source;
    private final RouteGroup target;
    private final SpreadFacts facts;
    private final SpreadPlan plan;

    /** Says what became of a topic that was to be copied. */
    public enum Outcome {
        OPENED,
        /** Somebody has deleted it from one of the two brokers since the plan. */
        DELETED,
        /** Somebody has changed it on one of them, so the plan no longer holds. */
        CHANGED
    }

    public Spread(
            NameServers servers, BrokerConnector connector, BrokerName from, BrokerName to, TopicSelection selection) {
        this.servers = servers;
        this.connector = connector;
        Placement placement = Placement.read(servers);
        source = placement.master(from);
        target = placement.master(to);
        if (!source.cluster().equals(target.cluster()) && selection.named().isEmpty()) {
            throw new TopicsFailure(from + " is in the cluster " + source.cluster() + ", and " + to + " in "
                    + target.cluster() + "; to copy between clusters, name each topic with --topic");
        }
        facts = SpreadFacts.read(servers, placement, connect(source), connect(target), selection);
        plan = new SpreadPlanner(facts, selection).plan();
    }

    public SpreadPlan plan() {
        return plan;
    }

    /** @param wait how long consumers get to find the new queues */
    public SortedMap<TopicName, Outcome> apply(Duration wait, Progress progress) {
        try {
            MasterPair masters = new MasterPair(servers, connector, connect(source), connect(target), progress);
            return new SpreadRun(servers, masters, facts, plan.topicsToOpen(), progress).run(wait);
        } catch (TopicsFailure failed) {
            throw new TopicsFailure(
                    failed.getMessage() + ". Unopened copies stay read-only; to finish, run this command again",
                    failed);
        }
    }

    private Broker connect(RouteGroup group) {
        return new Broker(connector, group.name(), group.addresses().get(BrokerId.MASTER));
    }
}
