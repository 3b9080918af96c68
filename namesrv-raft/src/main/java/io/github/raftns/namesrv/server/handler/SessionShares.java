package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.transport.HostShares;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the write sessions that one host has opened through this node. Sessions belong to the whole cluster and a host
 * may ask every node, so each node allows an equal part of the share. The counts are soft state, which a restart
 * forgets. Requests in flight are not counted; admission control bounds those. Thread-safe.
 */
final class SessionShares {
    private final RouteViewHolder views;
    private final int percent;
    private final Map<SessionId, String> hosts = new HashMap<>(); // guarded by this

    SessionShares(RouteViewHolder views, int percent) {
        this.views = views;
        this.percent = percent;
    }

    /** Returns a refusal if the host already has its share of the sessions. */
    synchronized Optional<Outcome> refusal(String host) {
        if (percent == HostShares.WHOLE_PERCENT) {
            return Optional.empty();
        }
        RouteView view = views.view();
        hosts.keySet().removeIf(session -> view.session(session) == null);
        int nodes = Math.max(1, view.configuration().membership().members().size());
        int share = Math.max(1, SessionRecord.SESSIONS_MAX * percent / HostShares.WHOLE_PERCENT / nodes);
        return Collections.frequency(hosts.values(), host) < share
                ? Optional.empty()
                : Optional.of(
                        new Outcome.Refused(
                                Refusal.TABLE_FULL,
                                host + " has " + share
                                        + " sessions, which is its share; close unused clients, or raise raft.hostSharePercent"));
    }

    /** Records a session that this node has applied. */
    synchronized void opened(String host, SessionId session) {
        if (percent != HostShares.WHOLE_PERCENT) {
            hosts.put(session, host);
        }
    }
}
