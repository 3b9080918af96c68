package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Sends JRaft's requests, and chooses the connection and the timeout of each. JRaft's own timeouts leave no time for a
 * slow disk or link, and it drops an answer that comes later. Any thread.
 *
 * <p>On a slow link, entries can take longer than the election timeout, and a heartbeat behind them would be as late.
 * So while entries are in transit, heartbeats use the connection for small messages. Otherwise they use that of the
 * entries, as vote requests always do: a node that cannot deliver entries must neither stay leader nor become one.
 */
final class RaftClient implements RpcClient {
    private final PeerClient main;
    private final PeerClient smallMessages;
    private final Function<Endpoint, Optional<HostPort>> addresses;
    private final AppendListener appends;
    private final MonotonicClock clock;
    private final Map<Endpoint, UnansweredEntries> unanswered = new ConcurrentHashMap<>();

    /**
     * @param main is started and shut down with this client
     * @param smallMessages is owned by the caller; its endpoints are addresses, not the names of peers
     * @param addresses gives the Raft address for the name of a peer
     */
    RaftClient(
            PeerClient main,
            PeerClient smallMessages,
            Function<Endpoint, Optional<HostPort>> addresses,
            AppendListener appends,
            MonotonicClock clock) {
        this.main = main;
        this.smallMessages = smallMessages;
        this.addresses = addresses;
        this.appends = appends;
        this.clock = clock;
    }

    @Override
    public boolean init(RpcOptions ignored) {
        return main.start();
    }

    @Override
    public void shutdown() {
        main.shutdown();
    }

    @Override
    public boolean checkConnection(Endpoint peer) {
        return checkConnection(peer, false);
    }

    @Override
    public boolean checkConnection(Endpoint peer, boolean createIfAbsent) {
        return main.checkConnection(peer, createIfAbsent);
    }

    @Override
    public void closeConnection(Endpoint peer) {
        main.closeConnection(peer);
    }

    /**
     * Does not report connections to the replicators, as bolt's events name addresses and not peers. A leader retries
     * its replicators by a timer too.
     */
    @Override
    public void registerConnectEventListener(ReplicatorGroup replicators) {
        appends.started(replicators);
    }

    @Override
    public Object invokeSync(Endpoint peer, Object request, InvokeContext context, long timeoutMs)
            throws InterruptedException, RemotingException {
        return main.invokeSync(peer, request, context, timeoutMs);
    }

    @Override
    public void invokeAsync(
            Endpoint peer, Object request, InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws InterruptedException, RemotingException {
        if (!(request instanceof AppendEntriesRequest append)) {
            boolean isSynced = request instanceof RequestVoteRequest vote && !vote.getPreVote();
            long syncMillis = isSynced ? ReplicationTiming.VOTE_MAX.toMillis() : 0;
            main.invokeAsync(peer, request, context, callback, timeoutMs + syncMillis);
        } else if (append.getEntriesCount() > 0) {
            sendEntries(peer, append, context, callback, timeoutMs);
        } else {
            // JRaft's probe of a follower's log has empty data, and must keep its place among the entries.
            Optional<Endpoint> ahead = append.hasData() ? Optional.empty() : connectionAheadOfEntries(peer);
            (ahead.isPresent() ? smallMessages : main)
                    .invokeAsync(ahead.orElse(peer), request, context, callback, timeoutMs);
        }
    }

    /** Returns the peer's address if a heartbeat should bypass entries and {@link #smallMessages} is connected. */
    private Optional<Endpoint> connectionAheadOfEntries(Endpoint peer) {
        if (!unansweredBy(peer).mayBeInTransit() || main.isRetransmitting(peer)) {
            return Optional.empty();
        }
        return addresses
                .apply(peer)
                .map(address -> new Endpoint(address.host(), address.port()))
                .filter(address -> smallMessages.checkConnection(address, true));
    }

    private void sendEntries(
            Endpoint peer, AppendEntriesRequest append, InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws InterruptedException, RemotingException {
        UnansweredEntries entries = unansweredBy(peer);
        int bytes = append.getData().size();
        Duration timeout = entries.add(bytes).plus(ReplicationTiming.APPEND_MAX).plusMillis(timeoutMs);
        boolean sent = false;
        try {
            InvokeCallback reply = new AppendCallback(callback, entries, bytes, appends.appendSent(peer));
            main.invokeAsync(peer, append, context, reply, timeout.toMillis());
            sent = true;
        } finally {
            if (!sent) {
                entries.remove(bytes, false);
            }
        }
    }

    private UnansweredEntries unansweredBy(Endpoint peer) {
        return unanswered.computeIfAbsent(peer, first -> new UnansweredEntries(clock));
    }

    /** Records the end of a request with entries, and passes it on to JRaft. */
    private final class AppendCallback implements InvokeCallback {
        private final InvokeCallback callback;
        private final UnansweredEntries entries;
        private final int bytes;
        private final Runnable onAnswer;

        AppendCallback(InvokeCallback callback, UnansweredEntries entries, int bytes, Runnable onAnswer) {
            this.callback = callback;
            this.entries = entries;
            this.bytes = bytes;
            this.onAnswer = onAnswer;
        }

        @Override
        public void complete(Object result, Throwable failure) {
            boolean answered = result instanceof AppendEntriesResponse;
            entries.remove(bytes, answered);
            if (answered) {
                onAnswer.run();
            }
            callback.complete(result, failure);
            appends.appendAnswered();
        }

        @Override
        public Executor executor() {
            return callback.executor();
        }
    }
}
