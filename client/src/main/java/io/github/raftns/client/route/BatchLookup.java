package io.github.raftns.client.route;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.CallbackDispatcher;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.route.RouteCache.CachedRoute;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicAnswer;
import io.github.raftns.rpc.wire.TopicAnswers;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Looks up the routes of many topics, in one round trip unless they do not fit into one response. One thread at a time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
final class BatchLookup {
    /** The most topics in one request, which is the most that a node answers at once. */
    private static final int TOPICS_MAX = 1_000;

    private final Routes routes;
    private final Caller caller;
    private final MonotonicClock clock;
    private final Freshness freshness;
    private final long deadlineNanos;
    private final CompletableFuture<Answer<SortedMap<String, Route>>> result = new CompletableFuture<>();

    private final Deque<String> left = new ArrayDeque<>();
    /** Topics that the node did not find, but could not rule out. They are looked up one by one. */
    private final Deque<String> unsure = new ArrayDeque<>();

    private final SortedMap<String, Route> found = new TreeMap<>();
    private Stamp oldest;
    private Duration longestKept = Duration.ZERO;

    /** @param topics without duplicates */
    BatchLookup(
            Routes routes,
            Caller caller,
            MonotonicClock clock,
            Collection<String> topics,
            Freshness freshness,
            Duration timeout) {
        this.routes = routes;
        this.caller = caller;
        this.clock = clock;
        this.freshness = freshness;
        this.deadlineNanos = clock.nanoTime() + timeout.toNanos();
        left.addAll(topics);
    }

    CompletableFuture<Answer<SortedMap<String, Route>>> lookUp() {
        next();
        return result;
    }

    private void next() {
        Duration time = Duration.ofNanos(deadlineNanos - clock.nanoTime());
        if (left.isEmpty() && unsure.isEmpty()) {
            result.complete(new Answer<>(Collections.unmodifiableSortedMap(found), oldest, longestKept));
        } else if (time.isNegative() || time.isZero()) {
            result.completeExceptionally(new NameServerException(
                    Reason.NO_ANSWER,
                    "routes of many topics: " + (left.size() + unsure.size()) + " were left when time was up",
                    false,
                    List.of()));
        } else if (left.isEmpty()) {
            askForOne(unsure.remove(), time);
        } else {
            askForMany(time);
        }
    }

    private void askForMany(Duration time) {
        List<String> topics = left.stream().limit(TOPICS_MAX).toList();
        LookupTopics.Builder request = LookupTopics.newBuilder();
        Map<String, CachedRoute> known = new HashMap<>();
        for (String topic : topics) {
            CachedRoute kept = routes.known(topic);
            known.put(topic, kept);
            request.addTopics(TopicQuestion.newBuilder()
                    .setTopic(topic)
                    .setTag(kept == null ? "" : kept.route().tag()));
        }
        Call call = Call.read(RequestCode.LOOKUP_TOPICS, freshness, time)
                .with(EncodedBody.owning(request.build().toByteArray()));
        goOnAfter(caller.ask(call, reply -> {
            take(call, reply, topics, known);
            return reply.stamp();
        }));
    }

    private void take(Call call, Reply reply, List<String> topics, Map<String, CachedRoute> known)
            throws BodyException {
        if (!reply.isSuccess()) {
            throw reply.refusal(call);
        }
        List<TopicAnswer> answers = answers(call, reply);
        if (answers.isEmpty() || answers.size() > topics.size()) {
            throw reply.refusal(call);
        }
        for (int i = 0; i < answers.size(); i++) {
            String topic = left.remove();
            TopicAnswer answer = answers.get(i);
            CachedRoute kept = known.get(topic);
            if (answer.getCode() == ResponseCode.SUCCESS) {
                EncodedBody json = EncodedBody.owning(answer.getRoute().toByteArray());
                found.put(topic, routes.changed(topic, json, answer.getTag(), reply.stamp()));
            } else if (answer.getCode() == ResponseCode.NOT_CHANGED && kept != null) {
                found.put(topic, routes.confirmed(kept.route(), reply.stamp()));
            } else if (answer.getCode() == ResponseCode.TOPIC_NOT_EXIST) {
                routes.gone(topic, reply.stamp());
            } else {
                unsure.add(topic);
            }
        }
    }

    private static List<TopicAnswer> answers(Call call, Reply reply) {
        try {
            return TopicAnswers.parseFrom(reply.body().buffer()).getAnswersList();
        } catch (InvalidProtocolBufferException unreadable) {
            throw reply.refusal(call);
        }
    }

    private void askForOne(String topic, Duration time) {
        CompletableFuture<Answer<Optional<Route>>> asked = routes.lookUp(new TopicName(topic), freshness, time);
        CallbackDispatcher.cancelWith(result, asked);
        goOnAfter(asked.thenApply(answer -> {
            answer.value().ifPresent(route -> found.put(topic, route));
            longestKept = Collections.max(List.of(longestKept, answer.kept()));
            return answer.stamp();
        }));
    }

    private void goOnAfter(CompletableFuture<Stamp> step) {
        CallbackDispatcher.cancelWith(result, step);
        step.whenComplete(this::goOn);
    }

    private void goOn(Stamp stamp, Throwable fault) {
        if (fault != null) {
            result.completeExceptionally(Futures.cause(fault));
            return;
        }
        if (oldest == null || stamp.index().compareTo(oldest.index()) < 0) {
            oldest = stamp;
        }
        next();
    }
}
