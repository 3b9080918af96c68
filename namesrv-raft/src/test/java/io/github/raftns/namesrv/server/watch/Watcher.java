package io.github.raftns.namesrv.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.TopicChange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fakes a watching client on the test's thread. It records its notifications, and the test decides when it answers. */
final class Watcher extends TestPeer {
    static final long NUMBER = 1;

    private record Question(RoutesChanged message, OutgoingRequest request, CompletableFuture<PeerAnswer> answer) {}

    private final Deque<Question> questions = new ArrayDeque<>();
    private final List<RoutesChanged> told = new ArrayList<>();
    private final List<OutgoingRequest> requests = new ArrayList<>();
    private final Map<String, String> tags = new TreeMap<>();
    private final Map<String, String> snapshot = new TreeMap<>();
    private final List<Response> replies = new ArrayList<>();
    private boolean prompt = true;
    private boolean deaf;
    private boolean snapshotInProgress;
    private long index;

    Watcher(long id) {
        super(id);
    }

    // --- actions

    /** Watches these topics, or all if none is named, from the last index that this watcher knows. */
    Watcher watch(WatchManager manager, String... topics) {
        snapshotInProgress = false;
        manager.watch(this, NUMBER, names(topics), index, 0, replies::add);
        return this;
    }

    /** Closes the connection to one node, loses the messages in flight, and resumes the watch at another node. */
    void move(WatchedNode from, WatchedNode to, String... topics) {
        from.watches.closed(this);
        from.pass(Duration.ZERO);
        questions.clear();
        watch(to.watches, topics);
    }

    static Set<TopicName> names(String... topics) {
        Set<TopicName> names = new LinkedHashSet<>();
        for (String topic : topics) {
            names.add(new TopicName(topic));
        }
        return topics.length == 0 ? null : names;
    }

    /** Makes the watcher answer only when the test tells it to. */
    Watcher slow() {
        prompt = false;
        return this;
    }

    /** Sets whether sends to this watcher fail. */
    void deaf(boolean now) {
        deaf = now;
    }

    /** Receives and answers the oldest waiting message. Returns false if there is none. */
    boolean answer() {
        Question question = questions.poll();
        if (question == null) {
            return false;
        }
        hear(question.message());
        question.answer().complete(PeerAnswer.ANSWERED);
        return true;
    }

    /** Ends the oldest waiting message with this result instead of an answer. A oneway message still arrives. */
    void stay(PeerAnswer instead) {
        if (questions.element().request().oneway()) {
            answer();
        } else {
            questions.remove().answer().complete(instead);
        }
    }

    /** Receives the oldest waiting message, and loses the answer to it. */
    void answerInVain() {
        Question question = questions.remove();
        hear(question.message());
        question.answer().complete(PeerAnswer.UNKNOWN);
    }

    private void hear(RoutesChanged message) {
        told.add(message);
        Map<String, String> into = tags;
        if (message.getReset()) {
            snapshot.clear();
            snapshotInProgress = true;
        }
        if (snapshotInProgress) {
            into = snapshot;
        }
        for (TopicChange change : message.getChangesList()) {
            if (change.getTag().isEmpty()) {
                into.remove(change.getTopic());
            } else {
                into.put(change.getTopic(), change.getTag());
            }
        }
        if (message.getMore()) {
            assertThat(message.getIndex()).isZero();
            return;
        }
        if (snapshotInProgress) {
            snapshotInProgress = false;
            tags.clear();
            tags.putAll(snapshot);
            index = message.getIndex(); // may be lower, if the snapshot is of another history
        } else {
            // A message that is repeated after a lost answer may have a lower index.
            index = Math.max(index, message.getIndex());
        }
    }

    // --- what the watcher has received

    /** Returns every message that the watcher has received. */
    List<RoutesChanged> told() {
        return told;
    }

    RoutesChanged last() {
        return told.get(told.size() - 1);
    }

    /** Returns the topics of the last message that the watcher has received. */
    List<String> lastTopics() {
        return last().getChangesList().stream().map(TopicChange::getTopic).toList();
    }

    /** Returns the route tag that the watcher knows for each topic. */
    Map<String, String> tags() {
        return tags;
    }

    long index() {
        return index;
    }

    Watcher knowsUpTo(long other) {
        index = other;
        return this;
    }

    int waiting() {
        return questions.size();
    }

    Response reply() {
        return replies.get(replies.size() - 1);
    }

    int replies() {
        return replies.size();
    }

    /** Returns the last request that was sent to the watcher. */
    OutgoingRequest lastRequest() {
        return requests.get(requests.size() - 1);
    }

    // --- the peer

    @Override
    public CompletionStage<PeerAnswer> ask(OutgoingRequest request, Duration timeout) {
        assertThat(request.oneway()).isFalse();
        CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
        if (deaf) {
            answer.complete(PeerAnswer.UNKNOWN);
            return answer;
        }
        take(request, answer);
        return answer;
    }

    @Override
    public void sendOneway(OutgoingRequest request) {
        assertThat(request.oneway()).isTrue();
        take(request, new CompletableFuture<>());
    }

    private void take(OutgoingRequest request, CompletableFuture<PeerAnswer> answer) {
        assertThat(request.code()).isEqualTo(RequestCode.ROUTES_CHANGED);
        requests.add(request);
        try {
            questions.add(new Question(RoutesChanged.parseFrom(request.body().buffer()), request, answer));
        } catch (InvalidProtocolBufferException unreadable) {
            throw new AssertionError(unreadable);
        }
        if (prompt) {
            answer();
        }
    }

    @Override
    public void attach(Object attachment) {
        throw new AssertionError("nothing is attached");
    }
}
