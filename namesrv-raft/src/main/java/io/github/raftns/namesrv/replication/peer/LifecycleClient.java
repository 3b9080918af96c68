package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.lifecycle.Hello;
import io.github.raftns.namesrv.replication.lifecycle.HelloReply;
import io.github.raftns.namesrv.replication.lifecycle.PeerCalls;
import io.github.raftns.namesrv.state.cluster.FeatureGate;
import io.github.raftns.namesrv.state.command.CommandFormatException;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends reports and commands to other nodes, each on a thread that may wait for its connection. It has connections of
 * its own, so a large write never makes a node look silent. Thread-safe.
 */
final class LifecycleClient implements PeerCalls, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleClient.class);
    private static final Duration HELLO_TIMEOUT_LEAST = Duration.ofSeconds(1);
    private static final int CALLS_MAX = 128;

    private final PeerClient client;
    private final AddressResolver resolver;
    private final Duration helloTimeout;
    private final Duration commandTimeout;
    private final ExecutorService callers = ThreadPools.direct("peer-call", CALLS_MAX);

    private interface Decoder<T> {
        T decode(byte[] content) throws InvalidProtocolBufferException;
    }

    LifecycleClient(PeerClient client, AddressResolver resolver, ReplicationTiming timing) {
        this.client = client;
        this.resolver = resolver;
        this.helloTimeout = Collections.max(List.of(HELLO_TIMEOUT_LEAST, timing.electionTimeout()));
        // A command waits for the round in progress and for one of its own, and then for its log entry.
        this.commandTimeout = helloTimeout.multipliedBy(2).plus(timing.proposalTimeout());
        client.init(null);
    }

    @Override
    public CompletionStage<Optional<HelloReply>> hello(HostPort address, Hello hello) {
        return call(
                address,
                PeerMessages.LifecycleCall.newBuilder()
                        .setHello(HelloCodec.toWire(FeatureGate.FIRST_LEVEL.require(hello)))
                        .build(),
                helloTimeout,
                content -> HelloCodec.replyOf(PeerMessages.Hello.parseFrom(content)));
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

    private <T> CompletionStage<Optional<T>> call(
            HostPort address, PeerMessages.LifecycleCall call, Duration timeout, Decoder<T> decoder) {
        return resolver.soon(address)
                .thenApplyAsync(
                        socket -> socket.flatMap(found -> invoke(address, found, call, timeout))
                                .flatMap(content -> decode(address, content, decoder)),
                        callers)
                .exceptionally(failure -> {
                    LOG.debug("no call to {}: too many are in progress, or the node is closing", address, failure);
                    return Optional.empty();
                })
                .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Optional<byte[]> invoke(
            HostPort address, Endpoint socket, PeerMessages.LifecycleCall call, Duration timeout) {
        try {
            Object answer = client.dialAndInvoke(
                    PeerNetwork.endpointOf(address),
                    socket,
                    new LifecycleRequest(call.toByteArray()),
                    timeout.toMillis());
            return answer instanceof LifecycleReply reply && reply.isWhole() && reply.content().length > 0
                    ? Optional.of(reply.content())
                    : Optional.empty();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (RemotingException silent) {
            LOG.debug("no answer from {}", address, silent);
            return Optional.empty();
        }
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
        callers.shutdownNow();
        client.shutdown();
    }
}
