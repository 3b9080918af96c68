package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends route lookups to a node whose remoting port has just opened. A JVM's first replies take many times as long as
 * later ones, and in a rolling restart all clients move to the node that has just started.
 *
 * <p>It uses enough requests and connections to get the lookup path compiled. Brokers may all register at once, so it
 * also sends registrations, with a wrong checksum so that they change nothing. It ends early when real clients ask as
 * often as it does, because their requests have the same effect and need the processor. Runs on a thread of its own.
 */
final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class); // where operators find the events
    private static final int CONNECTIONS = 6;
    private static final int BATCHES = 4;
    private static final int TOPICS_MAX = 16;
    private static final SyntheticBroker BROKER = new SyntheticBroker(250);

    /** How long the warm-up may compete with real requests. */
    static final Duration TIME_MAX = Duration.ofMillis(1500);
    /** No request gets a shorter timeout than this. The warm-up ends when no more time than this is left. */
    private static final Duration SHORTEST = Duration.ofMillis(10);

    private final RpcClient client;
    private final HostPort node;
    private final MonotonicClock clock;
    private final Duration timeMax;

    /** @param client stays open; the caller closes it */
    WarmUp(RpcClient client, HostPort node, MonotonicClock clock, Duration timeMax) {
        this.client = client;
        this.node = node;
        this.clock = clock;
        this.timeMax = timeMax;
    }

    /** Returns at once. A failure is only logged, because a node that is slow at first is better than none. */
    @SuppressWarnings("FutureReturnValueIgnored") // the last stage logs the failure
    static void start(NodeAssembly parts) {
        CompletableFuture.runAsync(() -> runFor(parts), task -> DaemonThreads.startOrRun("raftns-warm-up", task))
                .exceptionally(failure -> {
                    LOG.info("event=not-warm reason={}", Printable.quoted(failure.toString()));
                    return null;
                });
    }

    /** Uses a temporary server on loopback, whose requests do not count in the node's metrics. */
    private static void runFor(NodeAssembly parts) {
        long begun = parts.time.nanoTime();
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (RpcServer server = parts.bindServer(
                anyPort, NodeMetrics.discarding(), parts.security.access.forWarmUp(), RequestRelay.NONE)) {
            HostPort address = new HostPort(anyPort.getAddress().getHostAddress(), server.port());
            int answered = new WarmUp(parts.memberClient, address, parts.time, TIME_MAX)
                    .run(parts.views.view(), parts.metrics::lookupCount);
            LOG.info("event=warm requests={} millis={}", answered, (parts.time.nanoTime() - begun) / 1_000_000);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (IOException | ExecutionException failure) {
            throw new CompletionException(failure);
        }
    }

    /**
     * Blocks until all requests are answered, clients have overtaken the warm-up, or the time limit is reached.
     *
     * @param view the node's state, from which the topics to look up are taken
     * @param clientLookups counts the lookups of real clients
     * @return how many requests were answered
     * @throws ExecutionException when the node does not answer one in time
     */
    int run(RouteView view, LongSupplier clientLookups) throws InterruptedException, ExecutionException {
        long begun = clock.nanoTime();
        List<List<OutgoingRequest>> batches = new ArrayList<>(Collections.nCopies(BATCHES, requests(view)));
        batches.add(List.of(BROKER.damagedRegistration()));
        int answered = 0;
        for (int number = 0; number < CONNECTIONS; number++) {
            RpcConnection connection = client.connect(node, timeLeft(begun)).get();
            try {
                for (List<OutgoingRequest> batch : batches) {
                    Duration left = timeLeft(begun);
                    if (left.compareTo(SHORTEST) <= 0 || clientLookups.getAsLong() > answered + batch.size()) {
                        return answered;
                    }
                    CompletableFuture.allOf(batch.stream()
                                    .map(request -> connection.send(request, left))
                                    .toArray(CompletableFuture<?>[]::new))
                            .get();
                    answered += batch.size();
                }
            } finally {
                connection.close();
            }
        }
        return answered;
    }

    private Duration timeLeft(long begun) {
        Duration left = timeMax.minusNanos(clock.nanoTime() - begun);
        return left.compareTo(SHORTEST) < 0 ? SHORTEST : left;
    }

    /** Returns the requests that stock and native clients send. */
    private static List<OutgoingRequest> requests(RouteView view) {
        SortedMap<String, String> extended = new TreeMap<>();
        extended.put(ExtensionFields.REQUEST, "1");
        List<OutgoingRequest> requests = new ArrayList<>();
        LookupTopics.Builder many = LookupTopics.newBuilder();
        List<TopicName> topics = view.groups().stream()
                .filter(GroupView::hasLiveReplica)
                .flatMap(group -> group.topics().stream().limit(TOPICS_MAX))
                .map(ReportedTopic::name)
                .distinct()
                .limit(TOPICS_MAX)
                .toList();
        for (TopicName topic : topics) {
            SortedMap<String, String> fields = new TreeMap<>();
            fields.put("topic", topic.value());
            requests.add(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, fields));
            fields.putAll(extended);
            requests.add(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, fields));
            fields.put(ExtensionFields.TAG, view.routeTag(topic));
            requests.add(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, fields));
            many.addTopics(TopicQuestion.newBuilder().setTopic(topic.value()));
        }
        requests.add(OutgoingRequest.of(
                RequestCode.LOOKUP_TOPICS,
                extended,
                EncodedBody.owning(many.build().toByteArray())));
        requests.add(OutgoingRequest.of(RequestCode.NODE_STATUS, extended));
        return requests;
    }
}
