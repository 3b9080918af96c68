package io.github.raftns.namesrv.request.access;

import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Printable;
import java.util.List;
import java.util.Optional;

/**
 * Limits the brokers for which an identity may speak. An empty list sets no limit, and both lists must be met.
 *
 * @param prefixes a broker's name must begin with one of them
 */
public record BrokerScope(List<String> clusters, List<String> prefixes) {
    public static final BrokerScope ALL = new BrokerScope(List.of(), List.of());

    /** Tells under which cluster a broker name is registered now. */
    @FunctionalInterface
    public interface Registered {
        Optional<ClusterName> clusterOf(BrokerName name);
    }

    public BrokerScope {
        clusters = List.copyOf(clusters);
        prefixes = List.copyOf(prefixes);
    }

    /** Returns how a request goes beyond the scope, as the end of a sentence about its sender, if it does. */
    Optional<String> excess(Request request, Registered registered) {
        if (request instanceof SequencedRequest sequenced) {
            return excess(sequenced.write(), registered);
        } else if (request instanceof RegisterBrokerRequest register) {
            return excess(register.broker().cluster(), register.broker().name(), registered);
        } else if (request instanceof UnregisterBrokerRequest unregister) {
            return excess(unregister.broker().cluster(), unregister.broker().name(), registered);
        } else if (request instanceof QueryDataVersionRequest query) {
            return excess(query.broker().cluster(), query.broker().name(), registered);
        } else if (request instanceof HeartbeatRequest heartbeat) {
            return excess(heartbeat.cluster(), heartbeat.name(), registered);
        } else if (request instanceof RegisterTopicRequest topic) {
            return topic.queues().stream()
                    .flatMap(queues -> excess(queues.broker(), registered).stream())
                    .findFirst();
        }
        return Optional.empty();
    }

    /** The same for a request to the controller port, which may lack either name. */
    Optional<String> excess(String cluster, String broker, Registered registered) {
        if (broker.isEmpty()) {
            return Optional.empty();
        }
        return cluster.isEmpty()
                ? excess(new BrokerName(broker), registered)
                : excess(new ClusterName(cluster), new BrokerName(broker), registered);
    }

    private Optional<String> excess(ClusterName claimed, BrokerName name, Registered registered) {
        return excess(name, claimed).or(() -> excess(name, registered));
    }

    /** The registered cluster counts too, or a broker could take a name from another cluster by claiming its own. */
    private Optional<String> excess(BrokerName name, Registered registered) {
        if (!prefixes.isEmpty() && prefixes.stream().noneMatch(name.value()::startsWith)) {
            return Optional.of("is limited to broker names that begin with " + String.join(" or ", prefixes) + ", and "
                    + Printable.excerpt(name.value()) + " does not");
        }
        return registered.clusterOf(name).flatMap(cluster -> excess(name, cluster));
    }

    private Optional<String> excess(BrokerName name, ClusterName cluster) {
        return clusters.isEmpty() || clusters.contains(cluster.value())
                ? Optional.empty()
                : Optional.of("is limited to the clusters " + String.join(", ", clusters) + ", and "
                        + Printable.excerpt(name.value()) + " is in " + Printable.excerpt(cluster.value()));
    }
}
