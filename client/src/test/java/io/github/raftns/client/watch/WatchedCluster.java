package io.github.raftns.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.cluster.Connections;
import io.github.raftns.client.cluster.DedicatedConnection;
import io.github.raftns.client.watch.RouteWatches.RouteLookup;
import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.TopicChange;
import io.github.raftns.rpc.wire.WatchReply;
import io.github.raftns.rpc.wire.WatchRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Nodes as a watching client sees them: their routes, who watches, and what befalls them. On the test's thread. */
final class WatchedCluster implements Connections, RouteLookup {
    static final Duration KEEPALIVE = Duration.ofSeconds(5);

    /** Tags by topic: the routes that there are. */
    final SortedMap<String, String> routes = new TreeMap<>();

    final List<Pin> pins = new ArrayList<>();
    final List<Collection<TopicName>> lookups = new ArrayList<>();
    long index = 10;
    boolean unreachable;
    boolean lookupsFail;
    boolean delaysReplies;
    int refusal;

    /** The one that is watched over now. */
    Pin pin() {
        return pins.get(pins.size() - 1);
    }

    /** Something changes; who watches is told. An empty tag removes the route. */
    void change(String topic, String tag) {
        index++;
        routes.put(topic, tag);
        if (tag.isEmpty()) {
            routes.remove(topic);
        }
        if (!pins.isEmpty() && pin().isOpen()) {
            pin().tell(pin().message().setIndex(index).addChanges(changed(topic, tag)));
        }
    }

    static TopicChange changed(String topic, String tag) {
        return TopicChange.newBuilder().setTopic(topic).setTag(tag).build();
    }

    @Override
    public CompletableFuture<DedicatedConnection> open(Target target, Duration timeout) {
        if (unreachable) {
            return CompletableFuture.failedFuture(
                    new NameServerException(NameServerException.Reason.NO_ANSWER, "nobody", false, List.of()));
        }
        Pin pin = new Pin();
        pins.add(pin);
        return CompletableFuture.completedFuture(pin);
    }

    @Override
    public CompletableFuture<Answer<SortedMap<String, Route>>> lookUp(
            Collection<TopicName> topics, Freshness freshness, Duration timeout) {
        lookups.add(topics);
        if (lookupsFail || freshness.index().value() > index) {
            return CompletableFuture.failedFuture(
                    new NameServerException(NameServerException.Reason.NO_ANSWER, "nobody", false, List.of()));
        }
        SortedMap<String, Route> found = new TreeMap<>();
        for (TopicName topic : topics) {
            String tag = routes.get(topic.value());
            if (tag != null) {
                TopicRoute details = new TopicRoute(List.of(), List.of(), new TreeMap<>(), new TreeMap<>(), null);
                found.put(topic.value(), new Route(topic.value(), details, EncodedBody.EMPTY, tag));
            }
        }
        Stamp stamp = new Stamp(new LogIndex(index), new Term(1), "1", Optional.empty(), Duration.ZERO);
        return CompletableFuture.completedFuture(new Answer<>(found, stamp));
    }

    /** One connection. */
    final class Pin implements DedicatedConnection {
        final List<WatchRequest> watches = new ArrayList<>();
        final List<String> abandoned = new ArrayList<>();
        int ended;
        private final CompletableFuture<String> lost = new CompletableFuture<>();
        private RequestAnswerer answerer;
        private CompletableFuture<IncomingResponse> held;
        private IncomingResponse delayedReply;

        boolean isOpen() {
            return !lost.isDone();
        }

        WatchRequest watch() {
            return watches.get(watches.size() - 1);
        }

        RoutesChanged.Builder message() {
            return RoutesChanged.newBuilder().setWatch(watch().getWatch());
        }

        void tell(RoutesChanged.Builder message) {
            EncodedBody body = EncodedBody.owning(message.build().toByteArray());
            assertThat(answerer.answer(new IncomingRequest(RequestCode.ROUTES_CHANGED, new TreeMap<>(), body)))
                    .isCompletedWithValueMatching(answer -> answer.code() == 0);
        }

        /** Of the watch, all routes there are. */
        void tellPicture() {
            RoutesChanged.Builder message = message().setIndex(index).setReset(true);
            routes.forEach((topic, tag) -> {
                if (watch().getTopicsCount() == 0 || watch().getTopicsList().contains(topic)) {
                    message.addChanges(changed(topic, tag));
                }
            });
            tell(message);
        }

        /** Gives the reply that was delayed. */
        void reply() {
            held.complete(delayedReply);
        }

        void cut() {
            lost.complete("the node is gone");
        }

        @Override
        public HostPort node() {
            return new HostPort("ns", 9876);
        }

        @Override
        public CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
            if (request.code() == RequestCode.END_WATCH) {
                ended++;
                return answer(0, EncodedBody.EMPTY);
            }
            assertThat(request.code()).isEqualTo(RequestCode.WATCH);
            try {
                watches.add(WatchRequest.parseFrom(request.body().buffer()));
            } catch (InvalidProtocolBufferException unreadable) {
                throw new AssertionError(unreadable);
            }
            if (refusal != 0) {
                return answer(refusal, EncodedBody.EMPTY);
            }
            WatchReply reply = WatchReply.newBuilder()
                    .setIndex(index)
                    .setKeepaliveMillis((int) KEEPALIVE.toMillis())
                    .build();
            EncodedBody body = EncodedBody.owning(reply.toByteArray());
            if (delaysReplies) {
                held = new CompletableFuture<>();
                delayedReply = new IncomingResponse(0, null, new TreeMap<>(), body);
                return held;
            }
            CompletableFuture<IncomingResponse> answer = answer(0, body);
            if (watch().getAfterIndex() == 0) {
                tellPicture(); // before the answer is seen
            }
            return answer;
        }

        private CompletableFuture<IncomingResponse> answer(int code, EncodedBody body) {
            return CompletableFuture.completedFuture(new IncomingResponse(code, null, new TreeMap<>(), body));
        }

        @Override
        public void answerBy(int code, RequestAnswerer how) {
            assertThat(code).isEqualTo(RequestCode.ROUTES_CHANGED);
            answerer = how;
        }

        @Override
        public CompletableFuture<String> lost() {
            return lost;
        }

        @Override
        public void abandon(String reason) {
            abandoned.add(reason);
            lost.complete(reason);
        }

        @Override
        public void close() {
            lost.complete("closed here");
        }
    }
}
