package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.NodeStamp;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Creates the {@link RequestContext} of each request, and supplies what all contexts need from the node: the current
 * route view, the time, and the Raft state with which replies to native clients are stamped. Thread-safe.
 */
public final class RequestContextFactory {
    private final String nodeId;
    private final AddressView addresses;
    private final Supplier<RouteView> views;
    private final BooleanSupplier knowsAllTopics;
    private final LeadershipWatch leadership;
    private final LeaderAge leaderAge;
    private final MonotonicClock clock;
    private final RequestTimer timer;

    public RequestContextFactory(
            String nodeId,
            AddressView addresses,
            Supplier<RouteView> views,
            LeadershipWatch leadership,
            LeaderAge leaderAge,
            MonotonicClock clock,
            RequestTimer timer) {
        this(nodeId, addresses, views, () -> false, leadership, leaderAge, clock, timer);
    }

    private RequestContextFactory(
            String nodeId,
            AddressView addresses,
            Supplier<RouteView> views,
            BooleanSupplier knowsAllTopics,
            LeadershipWatch leadership,
            LeaderAge leaderAge,
            MonotonicClock clock,
            RequestTimer timer) {
        this.nodeId = nodeId;
        this.addresses = addresses;
        this.views = views;
        this.knowsAllTopics = knowsAllTopics;
        this.leadership = leadership;
        this.leaderAge = leaderAge;
        this.clock = clock;
        this.timer = timer;
    }

    /** Returns a context that reads the current view. Call it on the connection's event loop. */
    public RequestContext create(Call call, AccessDecision access) {
        return new RequestContext(call, this, access, currentView());
    }

    /**
     * Returns a factory whose contexts read other views, which may have provisional routes.
     *
     * @param complete says whether those views have every topic although this node has no leader
     */
    public RequestContextFactory reading(Supplier<RouteView> other, BooleanSupplier complete) {
        return new RequestContextFactory(nodeId, addresses, other, complete, leadership, leaderAge, clock, timer);
    }

    public RouteView currentView() {
        return views.get();
    }

    boolean knowsAllTopics() {
        return knowsAllTopics.getAsBoolean();
    }

    AddressView addresses() {
        return addresses;
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    RequestTimer timer() {
        return timer;
    }

    boolean hasLeader() {
        return leadership.current().hasLeader();
    }

    /** Outer clients are not told the leader's address, which they could not reach. */
    NodeStamp stamp(RouteView view) {
        Leadership current = leadership.current();
        return new NodeStamp(
                view.at().index(),
                current.term(),
                nodeId,
                current.leader()
                        .filter(leader -> addresses == AddressView.REGISTERED)
                        .map(leader -> leader.id() + "@" + leader.remoting())
                        .orElse(""),
                leaderAge.millis());
    }

    /** Chooses how many requests are timed, and takes their durations. Any thread; never blocks. */
    public interface RequestTimer {
        /** Returns n if, on average, one in n requests with this code is to be timed. */
        int samplingInterval(int code);

        /** Records the duration of one sampled request, which represents the given number of requests. */
        void record(int code, long nanos, int requests);
    }
}
