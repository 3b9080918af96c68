package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.server.RequestHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Simulates one connection from a broker to a node. Its two ends do not always agree on whether it is open. */
public final class Channel extends TestPeer {
    private static final int VERSION = 479;

    /** The broker at one end. */
    public interface Client {
        /** Returns its place in the network. */
        int place();

        /** Returns its present process. */
        NodeTime time();

        long now();

        /** Called when it answers a node's probe on a connection. */
        default void answersOnChannel() {}
    }

    private final Client broker;
    private final SimulatedNode node;
    private final RequestHandler port;
    private final NodeTime process;
    private final SimulatedNetwork.Stream toNode;
    private final SimulatedNetwork.Stream toBroker;
    private boolean openAtNode = true;
    private boolean openAtBroker = true;
    private boolean closing;
    private int unanswered;
    private final Map<BrokerIdentity, Long> acknowledged = new HashMap<>();
    private final List<CompletableFuture<PeerAnswer>> questions = new ArrayList<>();
    private boolean hasRegistration;

    public Channel(long id, SimulatedNetwork links, Client broker, SimulatedNode node, RequestHandler port) {
        super(id);
        this.port = port;
        this.broker = broker;
        this.node = node;
        this.process = node.time();
        this.toNode = links.stream(broker.place(), node.number());
        this.toBroker = links.stream(node.number(), broker.place());
        process.run(() -> port.opened(this));
    }

    public boolean isOpenAtNode() {
        return openAtNode && node.time() == process && node.isUp();
    }

    public boolean isOpenAtBroker() {
        return openAtBroker;
    }

    /** Returns whether data still arrives in both directions. An end may not notice a loss for a long time. */
    boolean isWhole() {
        return !toNode.isBroken() && !toBroker.isBroken();
    }

    /** Returns whether any data from the broker was lost, which may have been its close. */
    boolean hasLostWordsOfBroker() {
        return toNode.isBroken();
    }

    /** Returns whether the node runs, and has answered every request on this connection. */
    boolean isServed() {
        return isOpenAtNode() && node.isRunning() && unanswered == 0 && !closing;
    }

    public SimulatedNode node() {
        return node;
    }

    /** Returns whether the node has acknowledged this registration on this connection, other than provisionally. */
    boolean has(BrokerIdentity identity) {
        return acknowledged.containsKey(identity);
    }

    /** Whether the node has acknowledged any registration on it. */
    public boolean hasRegistration() {
        return hasRegistration;
    }

    /** Returns since when this registration has been acknowledged on this connection. */
    long since(BrokerIdentity identity) {
        return acknowledged.get(identity);
    }

    /**
     * Sends a request from the broker to the node.
     *
     * @param answered receives the reply in the broker's process, if one comes; null for a oneway request
     */
    public void send(Request request, int code, Runnable arrived, Consumer<Response> answered) {
        BrokerIdentity registering = request instanceof RegisterBrokerRequest register ? register.broker() : null;
        send(new OneCall(request, code, null, registering, answered), arrived);
    }

    /**
     * Sends a request of a native client.
     *
     * @param speaker the broker whose registration a successful reply acknowledges
     */
    void send(
            Request request,
            Extensions extensions,
            BrokerIdentity speaker,
            Runnable arrived,
            Consumer<Response> answered) {
        send(new OneCall(request, 0, extensions, speaker, answered), arrived);
    }

    /** Sends a request to the controller port, whose handler decodes it. */
    public void send(IncomingRequest request, Runnable arrived, Consumer<Response> answered) {
        OneCall call = new OneCall(new UnsupportedRequest(request.code()), request.code(), null, null, answered);
        call.asSent = request;
        send(call, arrived);
    }

    private void send(OneCall call, Runnable arrived) {
        boolean oneway = call.oneway;
        toNode.send(() -> process.run(() -> {
            if (!openAtNode || closing) {
                return;
            }
            if (!oneway) {
                unanswered++;
            }
            arrived.run();
            port.handle(call);
        }));
    }

    /** Delays all that the broker sends from now on until this time has passed. */
    public void stall(long nanos) {
        toNode.stall(nanos);
    }

    /** The broker's process closes it, or ends. */
    public void closeByPeer() {
        openAtBroker = false;
        toNode.send(() -> process.run(() -> end(true)));
    }

    /** The broker's host has started again: its end is gone, and the node does not know. */
    void peerIsGone() {
        openAtBroker = false;
    }

    /** The node's process has ended. */
    void reset() {
        openAtNode = false;
        openAtBroker = false;
    }

    private void end(boolean byPeer) {
        if (openAtNode) {
            openAtNode = false;
            List.copyOf(questions).forEach(reply -> reply.complete(PeerAnswer.UNKNOWN));
            port.closed(this, node.ending(byPeer));
            toBroker.send(() -> openAtBroker = false);
        }
    }

    /** Not its identity, so that sets of channels have the same order in every run. */
    @Override
    public int hashCode() {
        return Long.hashCode(connectionId());
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public String remoteAddress() {
        return "10.1.0." + broker.place() + ":" + connectionId();
    }

    @Override
    public void execute(Runnable task) {
        process.after(Duration.ZERO, task);
    }

    @Override
    public CompletionStage<PeerAnswer> ask(OutgoingRequest request, Duration timeout) {
        CompletableFuture<PeerAnswer> reply = new CompletableFuture<>();
        if (!openAtNode) {
            reply.complete(PeerAnswer.UNKNOWN);
            return reply;
        }
        questions.removeIf(CompletableFuture::isDone);
        questions.add(reply);
        process.after(timeout, () -> reply.complete(PeerAnswer.SILENT));
        NodeTime asked = broker.time();
        toBroker.send(() -> {
            if (openAtBroker) {
                asked.run(() -> {
                    broker.answersOnChannel();
                    toNode.send(() -> process.run(() -> reply.complete(node.answer(connectionId()))));
                });
            }
        });
        return reply;
    }

    @Override
    public void closeAfterReplies() {
        closing = true;
        if (unanswered == 0) {
            process.after(Duration.ZERO, () -> end(false));
        }
    }

    private final class OneCall implements Call {
        private final Request request;
        private final RequestHeader header;
        private final boolean oneway;
        private final BrokerIdentity speaker;
        private final Consumer<Response> answered;
        private IncomingRequest asSent;

        /** @param speaker null if a successful reply acknowledges no registration */
        OneCall(Request request, int code, Extensions extensions, BrokerIdentity speaker, Consumer<Response> answered) {
            this.request = request;
            this.oneway = answered == null;
            this.header = new RequestHeader(code, VERSION, 1, oneway, HeaderForm.JSON, extensions);
            this.speaker = speaker;
            this.answered = answered;
        }

        @Override
        public RequestHeader header() {
            return header;
        }

        @Override
        public Request request() {
            return request;
        }

        @Override
        public Optional<SignedRequest> signed() {
            return Optional.empty();
        }

        @Override
        public boolean isRelayed() {
            return false;
        }

        @Override
        public IncomingRequest asSent() {
            return Objects.requireNonNull(asSent, "only the controller port reads a request as it was sent");
        }

        @Override
        public Peer peer() {
            return Channel.this;
        }

        @Override
        public void reply(Response response) {
            if (oneway) {
                return;
            }
            unanswered--;
            if (response.code() == 0 && speaker != null) {
                hasRegistration = true;
                if (header.extended() || !node.answersWithoutLeader()) {
                    acknowledged.putIfAbsent(speaker, broker.now());
                }
            }
            NodeTime asking = broker.time();
            toBroker.send(() -> {
                if (openAtBroker) { // a closed connection delivers no reply, above all not to a later process
                    asking.run(() -> answered.accept(response));
                }
            });
            if (closing && unanswered == 0) {
                process.after(Duration.ZERO, () -> end(false));
            }
        }

        @Override
        public void closeInstead() {
            if (!oneway) {
                unanswered--;
            }
            process.after(Duration.ZERO, () -> end(false));
        }
    }
}
