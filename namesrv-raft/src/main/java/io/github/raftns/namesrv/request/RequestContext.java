package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Peer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds one request and the route view from which it is answered, sends the reply, and reports the time that
 * this took to the {@link RequestContextFactory.RequestTimer}.
 *
 * <p>A request from the native raftns client is <em>extended</em> by an extra header field. Its reply is stamped here
 * with the applied log index, the term and the leader. Handlers read the state only through {@link #view}, so that the
 * stamp names exactly the state that was read, and no later one.
 *
 * <p>Used by one thread at a time. A handler that continues on another thread hands the context over.
 */
public final class RequestContext {
    private static final Logger LOG = LoggerFactory.getLogger(RequestContext.class);

    /**
     * The value of {@code receivedNanos} for a request that is not timed. A flag would add eight bytes to a context.
     */
    private static final long NOT_TIMED = Long.MIN_VALUE;

    private final Call call;
    private final RequestContextFactory node;
    private final AccessDecision access;
    private RouteView view; // null while the request waits
    private BrokerConnection connection; // null for producers and consumers, whose replies are not tracked
    private long receivedNanos = NOT_TIMED;
    private WriteNumber writeNumber; // null unless the request is a write in a session

    RequestContext(Call call, RequestContextFactory node, AccessDecision access, RouteView view) {
        this.call = call;
        this.node = node;
        this.access = access;
        this.view = view;
        int interval = node.timer().samplingInterval(call.header().code());
        if (interval == 1 || ThreadLocalRandom.current().nextInt(interval) == 0) {
            receivedNanos = node.nanoTime();
        }
        trackReplyOn(BrokerConnection.find(call.peer()));
    }

    /** Returns the broker state of the connection, which is created if necessary. Call it on the event loop. */
    public BrokerConnection connection() {
        if (connection == null) {
            trackReplyOn(BrokerConnection.of(call.peer()));
        }
        if (header().extended()) {
            connection.markNative();
        }
        return connection;
    }

    /** Returns when the request was received. Only certain to be set for requests on a broker's connection. */
    public long receivedNanos() {
        return receivedNanos;
    }

    private void trackReplyOn(BrokerConnection brokerConnection) {
        connection = brokerConnection;
        if (brokerConnection != null) {
            if (receivedNanos == NOT_TIMED) {
                receivedNanos = node.nanoTime();
            }
            if (!call.header().oneway()) {
                brokerConnection.replies().requestReceived(receivedNanos);
            }
        }
    }

    /** Records that the request is the given write of a session. */
    public void joinSession(WriteNumber number) {
        writeNumber = number;
    }

    /** Returns the request's number within its session, or empty if it belongs to none. */
    public Optional<WriteNumber> writeNumber() {
        return Optional.ofNullable(writeNumber);
    }

    public RouteView view() {
        return view;
    }

    /** Returns whether {@link #refreshView} gives provisional routes, and a topic that they lack may be denied. */
    public boolean knowsAllTopicsWithoutLeader() {
        return node.knowsAllTopics();
    }

    /** Returns which addresses of the brokers the sender gets. */
    public AddressView addresses() {
        return node.addresses();
    }

    /** Switches to the newest view and returns it. Call it after a wait or a write. */
    public RouteView refreshView() {
        view = node.currentView();
        return view;
    }

    /**
     * Drops the reference to the view, before a wait and after the reply. An old view retains memory that newer views
     * no longer share, and a context that waited may have been promoted, so that it is collected long after its reply.
     */
    public void releaseView() {
        view = null;
    }

    public RequestHeader header() {
        return call.header();
    }

    /** Returns how much memory the request retains while it waits. */
    public int retainedBytes() {
        return HeapBytes.REQUEST + header().retainedBytes() + call.request().retainedBytes();
    }

    public Peer peer() {
        return call.peer();
    }

    /** Returns the decision of access control about this request. */
    public AccessDecision access() {
        return access;
    }

    /** Returns the sender as events name it: its address, and its identity if there is a policy. */
    public String requester() {
        return access.requesterAt(peer().remoteAddress());
    }

    /** Returns the registration epoch that a native broker names in its request, or null. Stock brokers name none. */
    public Epoch namedEpoch() {
        return header().extended() ? header().extensions().epoch() : null;
    }

    /** Returns whether the request applies to this registration: it names that epoch, or none. */
    public boolean matchesEpochOf(ReplicaRecord replica) {
        Epoch named = namedEpoch();
        return named == null || named.equals(replica.epoch());
    }

    /** Returns whether to fail at once: a native client tries another node instead of waiting here for a leader. */
    public boolean shouldTryAnotherNode() {
        return header().extended() && !node.hasLeader();
    }

    /** Returns the error response for a failed write, in the codes that this sender understands. */
    public Response failure(Outcome outcome) {
        return header().extended() ? OutcomeReply.nativeFailure(outcome) : OutcomeReply.failure(outcome);
    }

    public void reply(Response response) {
        long nowNanos = recordDuration();
        if (connection != null && !header().oneway()) {
            connection.replies().replySent(response, receivedNanos, nowNanos);
        }
        Response stamped =
                header().extended() ? response.stamped(node.stamp(view == null ? refreshView() : view)) : response;
        releaseView();
        call.reply(stamped);
    }

    /** Replies once the response is there, on whichever thread, or with an error if it fails. */
    public void replyLater(CompletionStage<Response> response) {
        response.whenComplete((given, fault) -> {
            if (fault != null) {
                LOG.error("event=request-failed code={}", header().code(), fault);
            }
            reply(fault == null ? given : Response.error(ResponseCode.SYSTEM_ERROR, "fault: " + fault));
        });
    }

    public void closeInstead() {
        recordDuration();
        releaseView();
        if (connection != null && !header().oneway()) {
            connection.replies().replyDropped();
        }
        call.closeInstead();
    }

    /**
     * Records the request's duration and returns the present time, or {@code NOT_TIMED} if the request is not timed.
     * Every request on a broker's connection is timed.
     */
    private long recordDuration() {
        if (receivedNanos == NOT_TIMED) {
            return NOT_TIMED;
        }
        int code = header().code();
        long nowNanos = node.nanoTime();
        int requests = connection == null ? node.timer().samplingInterval(code) : 1;
        node.timer().record(code, nowNanos - receivedNanos, requests);
        return nowNanos;
    }
}
