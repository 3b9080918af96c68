package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Peer;
import java.util.Optional;

/**
 * One call and the view it is answered from. Whatever a handler reads, it reads here, so that the stamp of a marked
 * reply names the very cut that was read and no later one (design R2, R3). The one place where replies are stamped.
 *
 * <p>Used by one thread at a time; a handler that goes on elsewhere hands it over.
 */
public final class RequestContext {
    private final Call call;
    private final RequestContextFactory node;
    private RouteView view; // null while it waits
    private BrokerConnection connection; // null for clients: what they are answered is not kept
    private long receivedNanos;
    private WriteNumber writeNumber; // null unless the request is a write in a session

    RequestContext(Call call, RequestContextFactory node, RouteView view) {
        this.call = call;
        this.node = node;
        this.view = view;
        trackReplyOn(BrokerConnection.find(call.peer()));
    }

    /** The sender speaks as a broker. Event loop of its peer. */
    public BrokerConnection connection() {
        if (connection == null) {
            trackReplyOn(BrokerConnection.of(call.peer()));
        }
        if (header().marked()) {
            connection.markNative();
        }
        return connection;
    }

    /** When the request came; of senders that speak as brokers. */
    public long receivedNanos() {
        return receivedNanos;
    }

    private void trackReplyOn(BrokerConnection brokerConnection) {
        connection = brokerConnection;
        if (brokerConnection != null) {
            receivedNanos = node.nanoTime();
            if (!call.header().oneway()) {
                brokerConnection.replies().requestReceived(receivedNanos);
            }
        }
    }

    /** The request is this write of a session. */
    public void setWriteNumber(WriteNumber number) {
        writeNumber = number;
    }

    /** Which write of a session the request is; empty when it is none. */
    public Optional<WriteNumber> writeNumber() {
        return Optional.ofNullable(writeNumber);
    }

    public RouteView view() {
        return view;
    }

    /** From here on the newest view: for what waited, or was written meanwhile. */
    public RouteView refreshView() {
        view = node.currentView();
        return view;
    }

    /**
     * Before a wait, and at the end: a view kept is memory that its successors have given up. An exchange that waited has
     * grown old, and the collector may clear it away long after it is over.
     */
    public void releaseView() {
        view = null;
    }

    public RequestHeader header() {
        return call.header();
    }

    /** What the request holds while it waits. */
    public int heldBytes() {
        return call.request().heldBytes();
    }

    public Peer peer() {
        return call.peer();
    }

    /** The registration that a native broker says it speaks for; null when it names none, as stock's never do. */
    public Epoch namedEpoch() {
        return header().marked() ? header().marks().epoch() : null;
    }

    /** Whether the sender may speak for this registration: it names it, or none. */
    public boolean matchesEpochOf(MemberRecord member) {
        Epoch named = namedEpoch();
        return named == null || named.equals(member.epoch());
    }

    /** Whether its sender had better ask another node: a native one is not held until this node hears a leader. */
    public boolean shouldTryAnotherNode() {
        return header().marked() && !node.hasLeader();
    }

    /** What this sender is answered where the outcome does not hold. */
    public Response failure(Outcome outcome) {
        return header().marked() ? OutcomeReply.nativeFailure(outcome) : OutcomeReply.failure(outcome);
    }

    public void reply(Response response) {
        if (connection != null && !header().oneway()) {
            connection.replies().replySent(response, receivedNanos, node.nanoTime());
        }
        Response stamped =
                header().marked() ? response.stamped(node.stamp(view == null ? refreshView() : view)) : response;
        releaseView();
        call.reply(stamped);
    }

    public void closeInstead() {
        releaseView();
        if (connection != null && !header().oneway()) {
            connection.replies().replyDropped();
        }
        call.closeInstead();
    }
}
