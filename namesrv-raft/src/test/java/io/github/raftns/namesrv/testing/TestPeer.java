package io.github.raftns.namesrv.testing;

import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.PeerAnswer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fakes a plain connection whose event loop is the test's thread. A subclass models the other end. */
public class TestPeer implements Peer {
    private final long id;
    private final String host;
    private Object attachment;
    private int closings;
    private int probes;
    private PeerAnswer answer = PeerAnswer.ANSWERED;

    public TestPeer() {
        this(1);
    }

    private Runnable whenAsked = () -> {};

    public TestPeer(long id) {
        this(id, "127.0.0.1");
    }

    public TestPeer(long id, String host) {
        this.id = id;
        this.host = host;
    }

    /** Returns how often it was asked to close after its replies. */
    public int closings() {
        return closings;
    }

    @Override
    public long connectionId() {
        return id;
    }

    @Override
    public String host() {
        return host;
    }

    @Override
    public boolean isTls() {
        return false;
    }

    @Override
    public List<String> certificateNames() {
        return List.of();
    }

    @Override
    public boolean isLocal() {
        return false;
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1:50000";
    }

    @Override
    public Object attachment() {
        return attachment;
    }

    @Override
    public void attach(Object value) {
        attachment = value;
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public CompletionStage<PeerAnswer> ask(OutgoingRequest request, Duration timeout) {
        probes++;
        whenAsked.run();
        return CompletableFuture.completedStage(answer);
    }

    /** Sets the result of all later probes. */
    public void answers(PeerAnswer next) {
        answer = next;
    }

    /** Sets an action that runs when a probe is sent, before it is answered. */
    public void whenAsked(Runnable event) {
        whenAsked = event;
    }

    public int probes() {
        return probes;
    }

    @Override
    public void sendOneway(OutgoingRequest request) {
        throw new AssertionError("nobody watches here");
    }

    @Override
    public void closeAfterReplies() {
        closings++;
    }
}
