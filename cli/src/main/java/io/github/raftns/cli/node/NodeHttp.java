package io.github.raftns.cli.node;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.client.WebClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsFailures;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Sends requests to a node's HTTP port, which also answers while the node is not serving. Every method blocks. */
public final class NodeHttp {
    private static final int REPLY_BYTES_MAX = 16 << 20;
    private static final int FORBIDDEN = 403;

    private final WebClient web;
    private final Duration timeout;
    private final Optional<ClientTls> tls;
    private final Optional<Credentials> credentials;
    private final NodeConnector.TokenSigner token;

    NodeHttp(
            WebClient web,
            Duration timeout,
            Optional<ClientTls> tls,
            Optional<Credentials> credentials,
            NodeConnector.TokenSigner token) {
        this.token = token;
        this.web = web;
        this.timeout = timeout;
        this.tls = tls;
        this.credentials = credentials;
    }

    /** Sends {@code GET /readyz}, which every node answers without TLS and without a key. */
    public WebClient.Reply readiness(HostPort address) throws CallFailed {
        return send(WebClient.WebRequest.get(address, "/readyz"));
    }

    /** Returns the same as {@link NodeConnection#tokenFile}. */
    public String tokenFile(HostPort address) throws CallFailed {
        WebClient.Reply reply = send(WebClient.WebRequest.get(address, "/admin/token-file"));
        return reply.isOk() ? new String(reply.body().toByteArray(), StandardCharsets.UTF_8) : "";
    }

    /**
     * Sends an administration command as {@code POST /admin}. A key's secret travels as a password, so it is sent only
     * over TLS to a server that is verified.
     */
    public AdminReply administer(HostPort address, AdminRequest request) throws CallFailed {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/x-protobuf"));
        if (tls.filter(ClientTls::verifiesServers).isPresent()) {
            credentials.ifPresent(key -> headers.put("Authorization", basic(key)));
        }
        EncodedBody body = EncodedBody.owning(request.toByteArray());
        token.signature(RequestCode.ADMINISTER_CLUSTER, body)
                .ifPresent(signature -> headers.put(AdminToken.HEADER, signature));
        WebClient.Reply reply =
                send(new WebClient.WebRequest(address, tls, "POST", "/admin", headers, body, REPLY_BYTES_MAX));
        if (reply.status() == FORBIDDEN) {
            throw new CallFailed("it answers POST /admin with status 403; if it enforces TLS, give --tls-ca");
        }
        if (!reply.isOk()) {
            throw new CallFailed("it answers POST /admin with status " + reply.status()
                    + ": not the HTTP port of a raftns node, or an older one");
        }
        try {
            return AdminReply.parseFrom(reply.body().buffer());
        } catch (InvalidProtocolBufferException unreadable) {
            throw new CallFailed("its answer to POST /admin cannot be read", unreadable);
        }
    }

    private WebClient.Reply send(WebClient.WebRequest request) throws CallFailed {
        try {
            return web.send(request, timeout).join();
        } catch (CompletionException fault) {
            CallFailed failed = CallFailed.of(fault.getCause(), timeout);
            throw TlsFailures.reason(fault)
                    .map(reason -> new CallFailed(
                            failed.kind(),
                            "TLS failed: " + reason + "; the HTTP port has TLS only with raft.httpTls",
                            fault))
                    .orElse(failed);
        }
    }

    private static String basic(Credentials key) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((key.accessKey() + ":" + key.secret()).getBytes(StandardCharsets.UTF_8));
    }
}
