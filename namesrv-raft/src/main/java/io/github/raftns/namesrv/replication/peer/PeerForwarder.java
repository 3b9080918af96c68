package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.rpc.exception.InvokeServerBusyException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReport;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.replication.leadership.LivenessQuery;
import io.github.raftns.namesrv.replication.leadership.LivenessReply;
import io.github.raftns.namesrv.state.cluster.FeatureGate;
import io.github.raftns.namesrv.state.cluster.FeatureGated;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.CommandFormatException;
import io.github.raftns.namesrv.state.command.ControllerRequest;
import io.github.raftns.namesrv.state.command.ControllerRequestCodec;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.OutcomeCodec;
import io.github.raftns.namesrv.state.command.Refusal;
import io.github.raftns.rpc.time.Timers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends forwarded writes and heartbeat reports to the leader, and liveness queries to other nodes, over the Raft port.
 * Sending runs on threads of its own, since it serializes whole registrations. Nothing is sent before a
 * connection exists, so that "not sent" is certain. Thread-safe.
 */
public final class PeerForwarder implements Forwarder, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerForwarder.class);
    private static final int SENDERS = 4;
    private static final int LIVENESS_QUEUED = 256;
    private static final int ENVELOPE_BYTES_MAX = 64 << 10; // its fields, the class names and bolt's header

    private final RpcClient client;
    private final FeatureGate gate;
    private final String historyId;
    private final int frameBytesMax;
    private final Duration connectTimeout;
    private final ExecutorService senders;
    private final ExecutorService livenessSenders; // separate, so that no write delays a report or query
    private final ConnectionQueue writeQueue;
    private final ConnectionQueue livenessQueue;
    private final Executor completion;
    private final Semaphore free;
    private final Timers timers;
    private final LeaderContact contact;

    public PeerForwarder(
            RpcClient client,
            ReplicationConfig config,
            FeatureGate gate,
            Executor completion,
            Timers timers,
            LeaderContact contact) {
        this.client = client;
        this.gate = gate;
        this.historyId = config.historyId().toString();
        this.frameBytesMax = config.limits().frameBytesMax();
        this.connectTimeout = config.timing().connectTimeout();
        this.senders = ThreadPools.bounded("forward", SENDERS, config.limits().forwardsInFlightMax());
        this.livenessSenders = ThreadPools.bounded("questions", SENDERS, LIVENESS_QUEUED);
        ConnectionQueue.Connector connector = peer -> client.checkConnection(peer, true);
        this.writeQueue = new ConnectionQueue(connector, senders, timers, connectTimeout);
        this.livenessQueue = new ConnectionQueue(connector, livenessSenders, timers, connectTimeout);
        this.completion = completion;
        this.free = new Semaphore(config.limits().forwardsInFlightMax());
        this.timers = timers;
        this.contact = contact;
    }

    @Override
    public CompletionStage<Outcome> forward(Member leader, ControllerRequest write, Duration timeout) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        byte[] bytes = ControllerRequestCodec.encode(write);
        if (bytes.length > frameBytesMax - ENVELOPE_BYTES_MAX) {
            return CompletableFuture.completedFuture(new Outcome.Refused(
                    Refusal.TOO_LARGE, "a request of " + bytes.length + " bytes; a frame may have " + frameBytesMax));
        }
        if (!free.tryAcquire()) {
            return CompletableFuture.completedFuture(new Outcome.Overloaded("forwards in flight"));
        }
        ForwardRequest request = new ForwardRequest(historyId, bytes);
        Sending sending = new Sending(writeQueue, PeerNetwork.endpointOf(leader.raft()), request, timeout) {
            @Override
            void answered(Object reply) {
                outcome.complete(outcomeIn(reply));
            }

            @Override
            void tooNew(String why) {
                outcome.complete(new Outcome.Refused(Refusal.FEATURE_LEVEL_TOO_LOW, why));
            }

            @Override
            void notSent() {
                outcome.complete(new Outcome.NotLeader(""));
            }

            @Override
            void lost(Throwable failure) {
                outcome.complete(
                        failure instanceof InvokeServerBusyException
                                ? new Outcome.Overloaded("the leader's queue")
                                : new Outcome.Unknown("no response from the leader: " + failure.getMessage()));
            }
        };
        sending.begin(write);
        return outcome.whenComplete((result, never) -> free.release());
    }

    @Override
    public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
        long sent = contact.now();
        LivenessCall<HeartbeatReportResult> call =
                new LivenessCall<>(
                        PeerNetwork.endpointOf(leader.raft()),
                        new HeartbeatReportRequest(historyId, HeartbeatReportCodec.encode(report)),
                        timeout,
                        HeartbeatReportReply.class,
                        HeartbeatReportResult.NOT_ACCEPTED) {
                    @Override
                    HeartbeatReportResult decode(PeerReply reply) {
                        HeartbeatReportResult result = HeartbeatReportCodec.decodeReply(reply.content());
                        if (result.accepted()) {
                            contact.accepted(sent, result.leaderIndex());
                        }
                        return result;
                    }
                };
        return call.send(report);
    }

    @Override
    public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
        LivenessCall<Optional<LivenessReply>> call =
                new LivenessCall<>(
                        PeerNetwork.endpointOf(member.raft()),
                        new LivenessQueryRequest(historyId, LivenessQueryCodec.encode(query)),
                        timeout,
                        LivenessQueryReply.class,
                        Optional.empty()) {
                    @Override
                    Optional<LivenessReply> decode(PeerReply reply) {
                        LivenessReply livenessReply = LivenessQueryCodec.decodeReply(reply.content());
                        if (!livenessReply.from().equals(member.id())) {
                            throw new IllegalArgumentException(
                                    "the reply is from " + livenessReply.from() + ", not from " + member.id());
                        }
                        return Optional.of(livenessReply);
                    }
                };
        return call.send(query);
    }

    @Override
    public void close() {
        senders.shutdownNow();
        livenessSenders.shutdownNow();
        client.shutdown();
    }

    private static Outcome outcomeIn(Object reply) {
        if (!(reply instanceof ForwardReply answer) || !answer.isWhole()) {
            return new Outcome.Unknown("the leader's response is incomplete or of the wrong type");
        }
        if (!answer.refusal().isEmpty()) {
            LOG.warn("a forwarded request was refused: {}", answer.refusal());
            return new Outcome.NotLeader("");
        }
        try {
            return OutcomeCodec.decode(ByteBuffer.wrap(answer.content()));
        } catch (CommandFormatException broken) {
            return new Outcome.Unknown("the leader's response is malformed: " + broken.getMessage());
        }
    }

    /** One message in flight. Its completion runs on the completion thread. */
    private abstract class Sending implements InvokeCallback, ConnectionQueue.Waiter {
        private final ConnectionQueue queue;
        private final Endpoint peer;
        private final Object request;
        final Duration timeout;
        private final long begunNanos = contact.now();
        private volatile Timers.Timer guard = () -> {};

        Sending(ConnectionQueue queue, Endpoint peer, Object request, Duration timeout) {
            this.queue = queue;
            this.peer = peer;
            this.request = request;
            this.timeout = timeout;
        }

        /** Returns the time after which no response is expected any more. */
        Duration longest() {
            return timeout.plus(connectTimeout.multipliedBy(2));
        }

        abstract void answered(Object reply);

        /** It was not sent, because the feature level does not allow it. */
        abstract void tooNew(String why);

        /** It certainly did not reach the peer. */
        abstract void notSent();

        abstract void lost(Throwable failure);

        void begin(FeatureGated content) {
            Optional<String> refused = gate.whyRefused(content);
            if (refused.isPresent()) {
                end(() -> tooNew(refused.get()));
                return;
            }
            // for the case that bolt forgets us: it does when it cannot read a reply
            guard = timers.after(longest(), () -> end(() -> lost(new TimeoutException("no response in " + timeout))));
            queue.await(peer, this);
        }

        @Override
        public void unreachable() {
            end(this::notSent);
        }

        @Override
        public void connected() {
            Duration left = longest().minusNanos(contact.now() - begunNanos);
            if (left.isNegative()) {
                end(this::notSent); // the process paused meanwhile, so the message may be out of date
                return;
            }
            try {
                client.invokeAsync(peer, request, this, Math.max(1, Math.min(timeout.toMillis(), left.toMillis())));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                end(() -> lost(interrupted));
            } catch (RemotingException failure) {
                end(() -> lost(failure));
            }
        }

        @Override
        public void complete(Object reply, Throwable failure) {
            guard.cancel();
            if (failure == null) {
                answered(reply);
            } else {
                lost(failure);
            }
        }

        @Override
        public Executor executor() {
            return completion;
        }

        void end(Runnable callback) {
            guard.cancel();
            completion.execute(callback);
        }
    }

    /** A heartbeat report or liveness query. Every kind of failure gives the same default answer. */
    private abstract class LivenessCall<T> extends Sending {
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final Class<? extends PeerReply> kind;
        private final T none;

        LivenessCall(Endpoint peer, PeerRequest request, Duration timeout, Class<? extends PeerReply> kind, T none) {
            super(livenessQueue, peer, request, timeout);
            this.kind = kind;
            this.none = none;
        }

        @Override
        Duration longest() {
            return timeout; // the connection included: late is as good as never
        }

        /** @throws IllegalArgumentException when it cannot be read */
        abstract T decode(PeerReply reply);

        CompletionStage<T> send(FeatureGated content) {
            begin(content);
            return answer;
        }

        @Override
        void answered(Object reply) {
            answer.complete(kind.isInstance(reply) ? read(kind.cast(reply)) : none);
        }

        private T read(PeerReply reply) {
            if (!reply.isWhole()) {
                return none;
            }
            if (!reply.refusal().isEmpty()) {
                LOG.warn("a node refused a request: {}", reply.refusal());
                return none;
            }
            try {
                return decode(reply);
            } catch (IllegalArgumentException broken) {
                LOG.warn("{} is malformed", kind.getSimpleName(), broken);
                return none;
            }
        }

        @Override
        void tooNew(String why) {
            LOG.error("a message to another node was not sent: {}", why);
            answer.complete(none);
        }

        @Override
        void notSent() {
            answer.complete(none);
        }

        @Override
        void lost(Throwable failure) {
            answer.complete(none);
        }
    }
}
