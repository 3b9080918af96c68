package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.rpc.exception.InvokeServerBusyException;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.namesrv.state.codec.LeaderRequestCodec;
import io.github.raftns.namesrv.state.codec.OutcomeCodec;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends forwarded writes and heartbeat reports to the leader, and liveness queries to other nodes, through a
 * {@link PeerSender}. Results complete on the completion thread. Thread-safe.
 */
public final class PeerForwarder implements Forwarder, FailoverPeers {
    private static final Logger LOG = LoggerFactory.getLogger(PeerForwarder.class);

    /** An envelope adds at most this many bytes, for its own fields, the class names and bolt's header. */
    private static final int ENVELOPE_BYTES_MAX = 64 << 10;

    private final PeerSender sender;

    private final String historyId;
    private final int frameBytesMax;
    private final Executor completion;
    private final Semaphore free;
    private final LeaderContact contact;

    public PeerForwarder(PeerSender sender, ReplicationConfig config, Executor completion, LeaderContact contact) {
        this.sender = sender;

        this.historyId = config.historyId().toString();
        this.frameBytesMax = config.limits().frameBytesMax();
        this.completion = completion;
        this.free = new Semaphore(config.limits().forwardsInFlightMax());
        this.contact = contact;
    }

    @Override
    public CompletionStage<Outcome> forward(Member leader, LeaderRequest write, Duration timeout) {
        if (!free.tryAcquire()) {
            return CompletableFuture.completedStage(new Outcome.Overloaded("forwards in flight"));
        }
        // Tables are encoded only for a leader that can be reached, since hundreds may be retried while it is dead.
        return sender.whenConnected(
                        leader.raft(), timeout, new Outcome.NotLeader(""), left -> send(leader, write, left))
                .whenCompleteAsync((outcome, fault) -> free.release(), completion);
    }

    private CompletionStage<Outcome> send(Member leader, LeaderRequest write, Duration timeout) {
        byte[] bytes = LeaderRequestCodec.encode(write);
        if (bytes.length > frameBytesMax - ENVELOPE_BYTES_MAX) {
            return CompletableFuture.completedStage(new Outcome.Refused(
                    Refusal.TOO_LARGE, "a request of " + bytes.length + " bytes; a frame may have " + frameBytesMax));
        }
        return sender.send(leader.raft(), new ForwardRequest(historyId, bytes), timeout)
                .handle((reply, failure) -> failure == null ? outcomeIn(reply) : outcomeOf(failure));
    }

    @Override
    public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
        long sent = contact.now();
        return sender.call(leader.raft(), new HeartbeatReportRequest(historyId, report.toByteArray()), timeout)
                .thenApplyAsync(
                        reply -> {
                            HeartbeatReportResult result = reply.flatMap(
                                            given -> read(given, HeartbeatReportReply.class, PeerForwarder::resultIn))
                                    .orElse(LivenessMessages.NOT_ACCEPTED);
                            if (result.getAccepted()) {
                                contact.accepted(sent, new LogIndex(result.getLeaderIndex()));
                            }
                            return result;
                        },
                        completion);
    }

    @Override
    public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
        return sender.call(member.raft(), new LivenessQueryRequest(historyId, query.toByteArray()), timeout)
                .thenApplyAsync(
                        reply -> reply.flatMap(
                                given -> read(given, LivenessQueryReply.class, envelope -> replyIn(envelope, member))),
                        completion);
    }

    @Override
    public CompletionStage<Optional<FailoverAnswer>> callFailover(Member member, FailoverCall call, Duration timeout) {
        FailoverCallRequest request = new FailoverCallRequest(historyId, call.toByteArray());
        return sender.call(member.raft(), request, timeout)
                .thenApply(reply -> reply.flatMap(given ->
                        read(given, FailoverCallReply.class, envelope -> envelope.parse(FailoverAnswer.parser()))));
    }

    private static HeartbeatReportResult resultIn(PeerReply envelope) {
        return LivenessMessages.validated(envelope.parse(HeartbeatReportResult.parser()));
    }

    private static LivenessReply replyIn(PeerReply envelope, Member asked) {
        return LivenessMessages.validated(envelope.parse(LivenessReply.parser()), asked.id());
    }

    private static <T> Optional<T> read(Object given, Class<? extends PeerReply> kind, Function<PeerReply, T> decoder) {
        if (!kind.isInstance(given) || !kind.cast(given).isWhole()) {
            return Optional.empty();
        }
        PeerReply reply = kind.cast(given);
        if (!reply.refusal().isEmpty()) {
            LOG.warn("a node refused a request: {}", reply.refusal());
            return Optional.empty();
        }
        try {
            return Optional.of(decoder.apply(reply));
        } catch (IllegalArgumentException broken) {
            LOG.warn("{} is malformed", kind.getSimpleName(), broken);
            return Optional.empty();
        }
    }

    private static Outcome outcomeOf(Throwable failure) {
        return failure instanceof InvokeServerBusyException
                ? new Outcome.Overloaded("the leader's queue")
                : new Outcome.Unknown(
                        "no response from the leader: " + Objects.toString(failure.getMessage(), "timed out"));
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
}
