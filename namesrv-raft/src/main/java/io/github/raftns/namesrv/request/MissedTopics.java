package io.github.raftns.namesrv.request;

import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.TopicTable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the stock brokers of one connection that may have topics which the cluster has missed, because one of their
 * registrations failed or the first one was an update of one topic. A later update stores the broker's data version, so
 * a broker that only queries that version ({@code forceRegister=false}) would never send those topics again.
 *
 * <p>Confined to the connection's event loop.
 */
public final class MissedTopics {
    /** A broker container has a few dozen brokers. */
    private static final int BROKERS_MAX = 64;

    /** Each broker has its last update, if that is known. */
    private final Map<BrokerSender, Optional<TopicTable>> brokers = new LinkedHashMap<>(2);

    /** Returns whether this broker must be asked for its table. */
    public boolean of(BrokerIdentity broker) {
        return brokers.containsKey(BrokerSender.of(broker));
    }

    public void onFailure(BrokerIdentity broker) {
        put(broker, Optional.empty());
    }

    /** Records a successful registration of several topics, or a repeated one. */
    public void onTable(BrokerIdentity broker) {
        if (!brokers.isEmpty()) {
            brokers.remove(BrokerSender.of(broker));
        }
    }

    /**
     * Records a successful registration of one topic. An update is never repeated, so a repeat is a whole table.
     *
     * @param first whether the broker may not have sent its table before it
     */
    public void onSingleTopic(BrokerIdentity broker, TopicTable table, boolean first) {
        if (!first && Optional.of(table).equals(brokers.get(BrokerSender.of(broker)))) {
            onTable(broker);
        } else if (first || of(broker)) {
            put(broker, Optional.of(table));
        }
    }

    private void put(BrokerIdentity broker, Optional<TopicTable> update) {
        brokers.put(BrokerSender.of(broker), update);
        if (brokers.size() > BROKERS_MAX) {
            brokers.remove(brokers.keySet().iterator().next());
        }
    }
}
