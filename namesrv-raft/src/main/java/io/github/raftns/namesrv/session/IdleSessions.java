package io.github.raftns.namesrv.session;

import io.github.raftns.namesrv.command.EvictSession;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Proposer;
import io.github.raftns.namesrv.command.SessionRecord;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.view.RouteViewHolder;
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
 * On the leader, evicts sessions that have not been used for too long. A use is an entry of the log and stands in the
 * session's row, so nothing has to be reported: the leader sees the row stand still.
 *
 * <pre>
 * this node begins to lead, in whatever term    every session has been idle for no time
 * a session's last use is another than before   idle for no time
 * this node does not run                        nobody is idle meanwhile: it heard no write either (design A7)
 * idle for the limit                            eviction proposed, for this term and this last use
 * </pre>
 *
 * <p>Everything but the count of evictions under way belongs to the timer thread.
 */
public final class IdleSessions {
    /** One look proposes no more, and the next one waits until they are decided. */
    static final int EVICTIONS_AT_ONCE = 256;

    /** The rooms and ports it stands on. */
    public record Ports(
            RouteViewHolder window,
            LeadershipWatch leadership,
            Proposer proposer,
            MonotonicClock clock,
            Timers timers,
            NodeMetrics meters) {}

    /** @param sinceNanos when it was first seen so, in time that this node has run */
    private record Seen(LogIndex used, long sinceNanos) {}

    private final Ports ports;
    private final SessionLimits limits;
    private final AtomicInteger underWay = new AtomicInteger();
    private Map<SessionId, Seen> seen = new HashMap<>();
    private Term term = Term.NONE; // in which this node leads
    private long lookedNanos;
    private long ranNanos;

    public IdleSessions(Ports ports, SessionLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.lookedNanos = ports.clock().nanoTime();
    }

    /** The handle ends it. Called once. */
    public Timers.Timer start() {
        return ports.timers().every(limits.look(), this::look);
    }

    private void look() {
        letTimePass();
        Leadership belief = ports.leadership().current();
        if (!belief.isLeader()) {
            term = Term.NONE;
            seen = new HashMap<>();
            return;
        }
        if (!belief.term().equals(term)) {
            term = belief.term();
            seen = new HashMap<>();
        }
        List<EvictSession> idle = follow();
        if (underWay.get() == 0) {
            idle.stream().limit(EVICTIONS_AT_ONCE).forEach(this::evict);
        }
    }

    /** A look that comes late counts as if it came in time, or a little late. */
    private void letTimePass() {
        long now = ports.clock().nanoTime();
        ranNanos += Math.min(now - lookedNanos, limits.look().toNanos() * 2);
        lookedNanos = now;
    }

    private List<EvictSession> follow() {
        Map<SessionId, Seen> next = new HashMap<>();
        List<EvictSession> idle = new ArrayList<>();
        ports.window().view().forEachSession(session -> {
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

    private void evict(EvictSession verdict) {
        underWay.incrementAndGet();
        ports.proposer().propose(verdict, verdict.term()).whenComplete((outcome, fault) -> {
            underWay.decrementAndGet();
            if (outcome instanceof Outcome.Applied) {
                ports.meters().sessionEvicted();
            }
        });
    }
}
