package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.Marker;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Asks a node that has just started for routes, before anybody else may: the first answers of a JVM take many times as
 * long as later ones, and while a cluster is restarted node by node, everybody's questions come to the node that
 * has just started. As many questions and connections as compile what answers them, but never for long. When all was
 * down, all brokers register at once: so that is rehearsed as well, by a broker that is never believed.
 */
final class WarmUp {
    private static final int CONNECTIONS = 25;
    private static final int BATCHES = 4;
    private static final int TOPICS_MAX = 16;
    /** Small enough for each registration to be read as soon as it is there. */
    private static final SyntheticBroker REHEARSED = new SyntheticBroker(250);

    private static final Duration TIME_MAX = Duration.ofMillis(1500);
    /** Of a timeout; when no more is left, that was it. */
    private static final Duration SHORTEST = Duration.ofMillis(10);

    private final RpcClient client;
    private final HostPort node;
    private final MonotonicClock clock;

    /** @param client borrowed */
    WarmUp(RpcClient client, HostPort node, MonotonicClock clock) {
        this.client = client;
        this.node = node;
        this.clock = clock;
    }

    /**
     * Blocks until it is done, or has taken long enough for a machine that has much else to do.
     *
     * @param view what the node knows; of its topics some are asked for
     * @return how many questions were answered
     * @throws ExecutionException when the node does not answer one while there is time
     */
    int run(RouteView view) throws InterruptedException, ExecutionException {
        long begun = clock.nanoTime();
        List<List<OutgoingRequest>> batches = new ArrayList<>(Collections.nCopies(BATCHES, questions(view)));
        batches.add(List.of(REHEARSED.damagedRegistration()));
        int answered = 0;
        for (int number = 0; number < CONNECTIONS; number++) {
            RpcConnection connection = client.connect(node, timeLeft(begun)).get();
            try {
                for (List<OutgoingRequest> batch : batches) {
                    Duration left = timeLeft(begun);
                    if (left.compareTo(SHORTEST) <= 0) {
                        return answered;
                    }
                    CompletableFuture.allOf(batch.stream()
                                    .map(question -> connection.send(question, left))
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
        Duration left = TIME_MAX.minusNanos(clock.nanoTime() - begun);
        return left.compareTo(SHORTEST) < 0 ? SHORTEST : left;
    }

    /** As clients of every kind ask them. */
    private static List<OutgoingRequest> questions(RouteView view) {
        SortedMap<String, String> marked = new TreeMap<>();
        marked.put(Marker.REQUEST, "1");
        List<OutgoingRequest> questions = new ArrayList<>();
        LookupTopics.Builder many = LookupTopics.newBuilder();
        List<TopicName> topics = view.routedTopics();
        for (TopicName topic : topics.subList(0, Math.min(topics.size(), TOPICS_MAX))) {
            SortedMap<String, String> fields = new TreeMap<>();
            fields.put("topic", topic.value());
            questions.add(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, fields));
            fields.putAll(marked);
            questions.add(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, fields));
            fields.put(Marker.TAG, view.routeTag(topic));
            questions.add(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, fields));
            many.addTopics(TopicQuestion.newBuilder().setTopic(topic.value()));
        }
        questions.add(OutgoingRequest.of(
                RequestCode.LOOKUP_TOPICS,
                marked,
                EncodedBody.owning(many.build().toByteArray())));
        questions.add(OutgoingRequest.of(RequestCode.NODE_STATUS, marked));
        return questions;
    }
}
