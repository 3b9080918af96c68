package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.lifecycle.Hello;
import io.github.raftns.namesrv.replication.lifecycle.HelloReply;
import io.github.raftns.namesrv.replication.lifecycle.PeerCalls;
import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends reports and commands to other nodes. It has connections of its own, so a large write never makes a node look
 * silent. Thread-safe.
 */
final class LifecycleClient implements PeerCalls, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleClient.class);
    private static final Duration HELLO_TIMEOUT_LEAST = Duration.ofSeconds(1);

    /** The first attempt learns that a peer speaks no TLS, and the second may come before that has been noted. */
    private static final int ATTEMPTS_DURING_UPGRADE = 3;

    private final PeerSender sender;
    private final PeerTls tls;
    private final MonotonicClock clock;
    private final Duration helloTimeout;
    private final Duration commandTimeout;

    private interface Decoder<T> {
        T decode(byte[] content) throws InvalidProtocolBufferException;
    }

    LifecycleClient(PeerSender sender, ReplicationTiming timing, PeerTls tls, MonotonicClock clock) {
        this.sender = sender;
        this.tls = tls;
        this.clock = clock;
        this.helloTimeout = helloTimeout(timing);
        // A command waits for the round in progress and for one of its own, and then for its log entry.
        this.commandTimeout = helloTimeout.multipliedBy(2).plus(timing.proposalTimeout());
    }

    static Duration helloTimeout(ReplicationTiming timing) {
        return Collections.max(List.of(HELLO_TIMEOUT_LEAST, timing.electionTimeout()));
    }

    @Override
    public CompletionStage<Optional<HelloReply>> hello(HostPort address, Hello hello) {
        PeerMessages.LifecycleCall call = PeerMessages.LifecycleCall.newBuilder()
                .setHello(HelloCodec.toWire(hello))
                .build();
        return hello(
                address,
                call,
                clock.nanoTime() + helloTimeout.toNanos(),
                tls.acceptsPlain() ? ATTEMPTS_DURING_UPGRADE : 1);
    }

    /** A node's first round decides whether it may serve and vote, so it must also hear the peers that speak no TLS. */
    private CompletionStage<Optional<HelloReply>> hello(
            HostPort address, PeerMessages.LifecycleCall call, long deadlineNanos, int attempts) {
        return call(
                        address,
                        call,
                        Duration.ofNanos(deadlineNanos - clock.nanoTime()),
                        content -> HelloCodec.replyOf(PeerMessages.Hello.parseFrom(content)))
                .thenCompose(reply -> reply.isEmpty() && attempts > 1 && deadlineNanos - clock.nanoTime() > 0
                        ? hello(address, call, deadlineNanos, attempts - 1)
                        : CompletableFuture.completedStage(reply));
    }

    @Override
    public CompletionStage<Optional<AdminReply>> administer(HostPort address, AdminRequest request) {
        return call(
                address,
                PeerMessages.LifecycleCall.newBuilder()
                        .setAdminRequest(request.toByteString())
                        .build(),
                commandTimeout,
                AdminReply::parseFrom);
    }

    @Override
    public boolean hasFailedHandshakes() {
        return !tls.failedHandshakes.isEmpty();
    }

    private <T> CompletionStage<Optional<T>> call(
            HostPort address, PeerMessages.LifecycleCall call, Duration timeout, Decoder<T> decoder) {
        return sender.call(address, new LifecycleRequest(call.toByteArray()), timeout)
                .thenApply(answer -> answer.orElse(null) instanceof LifecycleReply reply
                                && reply.isWhole()
                                && reply.content().length > 0
                        ? decode(address, reply.content(), decoder)
                        : Optional.empty());
    }

    private static <T> Optional<T> decode(HostPort address, byte[] content, Decoder<T> decoder) {
        try {
            return Optional.of(decoder.decode(content));
        } catch (InvalidProtocolBufferException | IllegalArgumentException | CommandFormatException unreadable) {
            LOG.warn(
                    "the answer of {} is not readable: {}",
                    address,
                    Printable.excerpt(String.valueOf(unreadable.getMessage())));
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        sender.close();
    }
}
