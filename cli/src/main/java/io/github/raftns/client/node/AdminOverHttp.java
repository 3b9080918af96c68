package io.github.raftns.client.node;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsFailures;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/**
 * Sends an administration command as {@code POST /admin} to a node's HTTP port, which also answers while the node is
 * not serving. It uses no proxy and follows no redirect, so the token goes only to the given address.
 */
public final class AdminOverHttp {
    private static final int REPLY_BYTES_MAX = 16 << 20;

    private AdminOverHttp() {}

    /**
     * Blocks until the node has answered. The timeout applies to connecting and to each read. A key's secret travels as
     * a password, so it is sent only over TLS to a server that is verified.
     */
    public static AdminReply send(
            HostPort address,
            AdminRequest request,
            Duration timeout,
            Optional<ClientTls> tls,
            Optional<Credentials> credentials)
            throws CallFailed {
        byte[] body = request.toByteArray();
        HttpURLConnection http = connect(address, body.length, timeout, tls, credentials);
        try {
            try (OutputStream out = http.getOutputStream()) {
                out.write(body);
            }
            if (http.getResponseCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw new CallFailed("it answers POST /admin with status 403; if it enforces TLS, give --tls-ca");
            }
            if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new CallFailed("it answers POST /admin with status " + http.getResponseCode()
                        + ": not the HTTP port of a raftns node, or an older one");
            }
            try (InputStream in = http.getInputStream()) {
                byte[] reply = in.readNBytes(REPLY_BYTES_MAX);
                if (reply.length < http.getContentLengthLong()) {
                    throw new CallFailed(CallFailed.Kind.NO_ANSWER, "its answer is incomplete", null);
                }
                return AdminReply.parseFrom(reply);
            }
        } catch (InvalidProtocolBufferException unreadable) {
            throw new CallFailed("its answer to POST /admin cannot be read", unreadable);
        } catch (IOException lost) {
            throw new CallFailed(CallFailed.Kind.NO_ANSWER, reason(lost, timeout), lost);
        } finally {
            http.disconnect();
        }
    }

    private static HttpURLConnection connect(
            HostPort address,
            int bodyBytes,
            Duration timeout,
            Optional<ClientTls> tls,
            Optional<Credentials> credentials)
            throws CallFailed {
        try {
            HttpURLConnection http =
                    (HttpURLConnection) URI.create((tls.isPresent() ? "https://" : "http://") + address + "/admin")
                            .toURL()
                            .openConnection(Proxy.NO_PROXY);
            if (http instanceof HttpsURLConnection https) {
                tls.orElseThrow().secure(https);
                credentials
                        .filter(key -> tls.orElseThrow().verifiesServers())
                        .ifPresent(key -> https.setRequestProperty("Authorization", basic(key)));
            }
            http.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
            http.setReadTimeout(Math.toIntExact(timeout.toMillis()));
            http.setInstanceFollowRedirects(false);
            http.setRequestMethod("POST");
            http.setRequestProperty("Content-Type", "application/x-protobuf");
            http.setDoOutput(true);
            // With a streamed body the JDK does not repeat a failed POST by itself.
            http.setFixedLengthStreamingMode(bodyBytes);
            http.connect();
            return http;
        } catch (IOException | IllegalArgumentException unreachable) {
            throw new CallFailed(CallFailed.Kind.UNREACHABLE, reason(unreachable, timeout), unreachable);
        }
    }

    private static String basic(Credentials key) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((key.accessKey() + ":" + key.secret()).getBytes(StandardCharsets.UTF_8));
    }

    private static String reason(Exception fault, Duration timeout) {
        if (fault instanceof SSLException) {
            return "TLS failed: " + TlsFailures.reason(fault).orElseThrow()
                    + "; the HTTP port has TLS only with raft.httpTls";
        }
        if (fault instanceof UnknownHostException) {
            return "unknown host";
        }
        if (fault instanceof SocketTimeoutException) {
            return "no answer within " + timeout.toMillis() + " ms";
        }
        String message = fault.getMessage() == null ? fault.toString() : fault.getMessage();
        return message.contains("refused") ? "connection refused" : message;
    }
}
