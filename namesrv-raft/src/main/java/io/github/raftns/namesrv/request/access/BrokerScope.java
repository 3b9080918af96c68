package io.github.raftns.namesrv.request.access;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.ReplaceAddressRequest;
import java.util.List;
import java.util.Optional;

/**
 * Limits the brokers that an identity may send requests about. An empty list sets no limit, and all lists must be met.
 *
 * @param prefixes a broker's name must begin with one of them
 * @param mappedNames the broker names whose outer addresses it may change
 */
public record BrokerScope(List<String> clusters, List<String> prefixes, List<String> mappedNames) {
    public static final BrokerScope ALL = new BrokerScope(List.of(), List.of());

    /** Tells under which cluster a broker name is registered now. */
    @FunctionalInterface
    public interface Registered {
        Optional<ClusterName> clusterOf(BrokerName name);
    }

    public BrokerScope {
        clusters = List.copyOf(clusters);
        prefixes = List.copyOf(prefixes);
        mappedNames = List.copyOf(mappedNames);
    }

    public BrokerScope(List<String> clusters, List<String> prefixes) {
        this(clusters, prefixes, List.of());
    }

    /** The policy's digest covers this text. Empty mapped names are omitted so that it equals the digest of 0.7.0. */
    @Override
    public String toString() {
        return "BrokerScope[clusters=" + clusters + ", prefixes=" + prefixes
                + (mappedNames.isEmpty() ? "" : ", mappedNames=" + mappedNames) + "]";
    }

    /** Returns why the request is out of scope, or empty. The text continues a sentence that names the sender. */
    Optional<String> excess(Request request, Registered registered) {
        return switch (request) {
            case SequencedRequest sequenced -> excess(sequenced.write(), registered);
            case RegisterBrokerRequest register ->
                excess(register.broker().cluster(), register.broker().name(), registered);
            case UnregisterBrokerRequest unregister ->
                excess(unregister.broker().cluster(), unregister.broker().name(), registered);
            case QueryDataVersionRequest query ->
                excess(query.broker().cluster(), query.broker().name(), registered);
            case HeartbeatRequest heartbeat -> excess(heartbeat.cluster(), heartbeat.name(), registered);
            case RegisterTopicRequest topic ->
                topic.queues().stream()
                        .flatMap(queues -> excess(queues.broker(), registered).stream())
                        .findFirst();
            case DeleteKvRequest delete ->
                excessOfMapping(
                        OuterAddressMapping.Key.split(delete.item().key()).broker());
            case NativeRequest move
            when move.code() == RequestCode.REPLACE_OUTER_ADDRESS -> {
                try {
                    yield excessOfMapping(
                            ReplaceAddressRequest.parseFrom(move.body().buffer())
                                    .getBroker());
                } catch (InvalidProtocolBufferException unreadable) {
                    yield excessOfMapping(""); // if the scope has no limit, the handler reports the bad body
                }
            }
            default -> Optional.empty();
        };
    }

    private Optional<String> excessOfMapping(String broker) {
        return mappedNames.isEmpty() || mappedNames.contains(broker)
                ? Optional.empty()
                : Optional.of("is limited to the outer addresses of " + String.join(", ", mappedNames) + ", and '"
                        + Printable.excerpt(broker) + "' is not among them");
    }

    /** Returns how a request to the controller port goes beyond the scope. Either name may be empty. */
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
