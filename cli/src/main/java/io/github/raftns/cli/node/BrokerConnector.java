package io.github.raftns.cli.node;

import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.transport.EventLoops;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

/**
 * Connects to RocketMQ's brokers. It shares nothing with a {@link NodeConnector}, so brokers and nodes never get each
 * other's key. The message of each {@link CallFailed} says what to do. It is thread-safe.
 */
public final class BrokerConnector implements AutoCloseable {
    /** A broker sends all its consumer offsets in one reply. */
    private static final int FRAME_BYTES_MAX = 64 << 20;

    private final EventLoops loops = EventLoops.start("raftns-brokers", 1);
    private final SystemTime time = new SystemTime("raftns-brokers-timer");
    private final RpcClient rpc;
    private final Duration timeout;
    private final boolean encrypted;
    private final Optional<Credentials> credentials;

    /** Sends requests over one connection that is never replaced, so a broker's restart fails the next request. */
    public interface Connection {
        /** Waits for the reply, and fails unless that is a success or has one of the expected codes. */
        IncomingResponse send(OutgoingRequest request, Set<Integer> expectedCodes) throws CallFailed;
    }

    public BrokerConnector(Duration timeout, Optional<ClientTls> tls, Optional<Credentials> credentials) {
        this.timeout = timeout;
        this.encrypted = tls.isPresent();
        this.credentials = credentials;
        RequestSigner signer = credentials.map(RequestSigner::stock).orElse(RequestSigner.NONE);
        rpc = new RpcClient(
                loops,
                time,
                ClientLimits.defaults().withFrame(FrameLimits.defaults().withFrameBytesMax(FRAME_BYTES_MAX)),
                new ClientSecurity(
                        ClientSecurity.of(tls, Optional.empty(), time).tls(), signer));
    }

    /** Begins to connect, and returns at once. If that fails, so does each request. */
    public Connection connect(HostPort address) {
        Future<RpcConnection> connected = rpc.connect(address, timeout);
        return (request, expectedCodes) -> {
            IncomingResponse response = send(connected, request);
            if (isDenial(response) || !(response.isSuccess() || expectedCodes.contains(response.code()))) {
                throw refused(response);
            }
            return response;
        };
    }

    private IncomingResponse send(Future<RpcConnection> connected, OutgoingRequest request) throws CallFailed {
        try {
            return CallFailed.await(CallFailed.await(connected, timeout).send(request, timeout), timeout);
        } catch (CallFailed failed) {
            throw unanswered(
                    failed,
                    connected.state() == Future.State.SUCCESS
                            && !connected.resultNow().hasRead());
        }
    }

    private CallFailed unanswered(CallFailed failed, boolean connectedInVain) {
        String advice = "check that it runs, and that this host reaches that address";
        if (failed.getMessage().startsWith("TLS failed") || (connectedInVain && encrypted)) {
            advice = "see the options --broker-tls-ca, --broker-tls-cert and --broker-tls-no-verify";
        } else if (connectedInVain) {
            advice = "check that it runs, and give --broker-tls if it enforces TLS";
        }
        return new CallFailed(failed.kind(), failed.getMessage() + "; " + advice, failed);
    }

    /** RocketMQ's older ACL denies a request with a system error that names {@code AclException}. */
    private static boolean isDenial(IncomingResponse response) {
        return response.code() == ResponseCode.NO_PERMISSION
                || String.valueOf(response.remark()).contains("AclException");
    }

    /** The remark of a denial is left out, because it can quote the key. */
    private CallFailed refused(IncomingResponse response) {
        if (isDenial(response)) {
            return new CallFailed(
                    CallFailed.Kind.NOT_PERMITTED,
                    credentials.isEmpty()
                            ? "its ACL needs a key; give the file of an admin's key with --broker-credentials"
                            : "its ACL refuses the key of --broker-credentials; check the secret, and that this broker has that account as an admin",
                    null);
        }
        String remark = Objects.toString(response.remark(), "")
                .lines()
                .findFirst()
                .orElse("")
                .strip();
        return new CallFailed(
                response.code() == ResponseCode.SYSTEM_BUSY ? CallFailed.Kind.UNAVAILABLE : CallFailed.Kind.REJECTED,
                "it answers code " + response.code() + ", " + Printable.quoted(remark)
                        + "; its broker.log may say more",
                null);
    }

    @Override
    public void close() {
        rpc.close();
        loops.close();
        time.close();
    }
}
