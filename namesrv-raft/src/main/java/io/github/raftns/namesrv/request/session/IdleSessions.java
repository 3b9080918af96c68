package io.github.raftns.namesrv.request.session;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Evicts, on the leader, the sessions that have not been used for too long. Every use is a log entry and is recorded in
 * the session's row, so followers report nothing: the leader sees that the row does not change.
 *
 * <pre>
 * this node begins to lead, in whatever term    every session has been idle for no time
 * a session's last use has changed              idle for no time
 * this node is paused                           the pause is not idle time, since no write could arrive
 * idle for the limit                            eviction proposed, for this term and this last use
 * </pre>
 *
 * <p>Everything but the count of evictions in flight belongs to the timer thread.
 */
public final class IdleSessions {
    /** One check proposes at most this many evictions, and later checks propose none until these are decided. */
    static final int EVICTIONS_AT_ONCE = 256;

    public record Ports(
            RouteViewHolder views,
            LeadershipWatch leadership,
            Proposer proposer,
            MonotonicClock clock,
            Timers timers,
            NodeMetrics meters) {}

    /** @param sinceNanos when this last use was first seen, on a clock that excludes the node's pauses */
    private record Seen(LogIndex used, long sinceNanos) {}

    private final Ports ports;
    private final SessionLimits limits;
    private final AtomicInteger inFlight = new AtomicInteger();
    private Map<SessionId, Seen> seen = new HashMap<>();
    private Term term = Term.NONE; // the term in which this node leads, or NONE
    private long checkedNanos;
    private long ranNanos;

    public IdleSessions(Ports ports, SessionLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.checkedNanos = ports.clock().nanoTime();
    }

    /** Starts the periodic check and returns the timer that cancels it. Call it once. */
    public Timers.Timer start() {
        return ports.timers().every(limits.checkInterval(), this::check);
    }

    private void check() {
        advanceRunningTime();
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            term = Term.NONE;
            seen = new HashMap<>();
            return;
        }
        if (!leadership.term().equals(term)) {
            term = leadership.term();
            seen = new HashMap<>();
        }
        List<EvictSession> idle = findIdle();
        if (inFlight.get() == 0) {
            idle.stream().limit(EVICTIONS_AT_ONCE).forEach(this::evict);
        }
    }

    /** Counts a late check as at most two intervals, so that a pause of this node makes no session idle. */
    private void advanceRunningTime() {
        long now = ports.clock().nanoTime();
        ranNanos += Math.min(now - checkedNanos, limits.checkInterval().toNanos() * 2);
        checkedNanos = now;
    }

    private List<EvictSession> findIdle() {
        Map<SessionId, Seen> next = new HashMap<>();
        List<EvictSession> idle = new ArrayList<>();
        ports.views().view().forEachSession(session -> {
            Seen now = seen(session);
            next.put(session.id(), now);
            if (ranNanos - now.sinceNanos() >= limits.idle().toNanos()) {
                idle.add(new EvictSession(session.id(), session.used(), term));
            }
        });
        seen = next;
        return idle;
    }

    private Seen seen(SessionRecord session) {
        Seen before = seen.get(session.id());
        return before != null && before.used().equals(session.used()) ? before : new Seen(session.used(), ranNanos);
    }

    private void evict(EvictSession eviction) {
        inFlight.incrementAndGet();
        ports.proposer().propose(eviction, Origin.NONE, eviction.term()).whenComplete((outcome, fault) -> {
            inFlight.decrementAndGet();
            if (outcome instanceof Outcome.Applied) {
                ports.meters().sessionEvicted();
            }
        });
    }
}
