package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.request.access.Proof;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsDetector;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.transport.LocalSockets;
import io.netty.channel.ChannelHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Applies TLS and the access policy to the HTTP port. A caller shows a client certificate, or Basic credentials: an
 * access key and its secret, or the admin token as the password. Routes that need no privilege are also served without
 * TLS in every mode, since probes and stock clients cannot be given a certificate.
 *
 * @param tls the TLS configuration of the remoting port
 * @param hostNames supplies the names under which anonymous callers get the console, on the event loop
 */
public record HttpSecurity(ServerTls tls, TlsMode mode, AccessControl access, Supplier<List<String>> hostNames) {
    private static final String BASIC = "Basic ";
    private static final Proof.Key UNKNOWN_KEY = new Proof.Key("", secret -> false, true);

    /** Describes the client of a connection. */
    record Client(InetAddress address, boolean isLocal, boolean encrypted, List<String> certificateNames) {
        /** A password is asked for and accepted only over TLS or loopback, where the network cannot read it. */
        boolean isConfidential() {
            return encrypted || address.isLoopbackAddress();
        }

        RequestFailed askToLogIn(String reason) {
            return isConfidential()
                    ? RequestFailed.unauthorized(reason)
                    : RequestFailed.forbidden(reason + "; a password is accepted only over https or loopback");
        }
    }

    /** Returns the handler that comes first in a connection. Which routes need TLS is decided for each request. */
    ChannelHandler detector() {
        return new TlsDetector(tls, mode == TlsMode.DISABLED ? mode : TlsMode.PERMISSIVE);
    }

    Client clientOf(SocketChannel channel) {
        SslHandler encryption = channel.pipeline().get(SslHandler.class);
        return new Client(
                channel.remoteAddress().getAddress(),
                LocalSockets.isLocal(channel),
                encryption != null,
                encryption == null ? List.of() : tls.verifiedNames(encryption));
    }

    /** @throws RequestFailed when the request must not be served */
    AccessDecision check(Route route, HttpHeaders headers, byte[] body, Client client) {
        if (route.privilege().isEmpty()) {
            return AccessDecision.UNCHECKED;
        }
        if (mode == TlsMode.ENFORCING && !client.encrypted()) {
            throw RequestFailed.forbidden(route.path() + " is served only over TLS; use https");
        }
        Optional<Proof.Key> key = client.isConfidential() ? keyOf(headers) : Optional.empty();
        if (route.handler() instanceof AdminRoute) {
            Optional<Proof.Key> token = Optional.ofNullable(headers.get(AdminToken.HEADER))
                    .map(value -> access.tokenClaim(value, RequestCode.ADMINISTER_CLUSTER, ByteBuffer.wrap(body)));
            return access.decideClusterCommand(new Proof(client.certificateNames(), key, token, client.encrypted()));
        }
        Proof proof = new Proof(client.certificateNames(), key, key, client.encrypted());
        AccessDecision decision =
                access.decide(proof, route.privilege().get(), client.address().getHostAddress(), "GET " + route.path());
        if (decision.refusal().isPresent()) {
            throw client.askToLogIn(decision.refusal().get());
        }
        Optional<String> foreign = route.checksHost() && !decision.verified()
                ? HostNames.foreign(headers.get("Host", ""), hostNames.get())
                : Optional.empty();
        if (foreign.isPresent()) {
            throw client.askToLogIn("to use the console under the name " + Printable.excerpt(foreign.get())
                    + ", add it to raft.httpHosts, or log in with the text of admin-token or an operator's key");
        }
        return decision;
    }

    private static Optional<Proof.Key> keyOf(HttpHeaders headers) {
        String header = headers.get("Authorization", "");
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return header.isEmpty() ? Optional.empty() : Optional.of(UNKNOWN_KEY);
        }
        String[] parts;
        try {
            parts = new String(
                            Base64.getDecoder()
                                    .decode(header.substring(BASIC.length()).strip()),
                            StandardCharsets.UTF_8)
                    .split(":", 2);
        } catch (IllegalArgumentException malformed) {
            return Optional.of(UNKNOWN_KEY);
        }
        byte[] password = (parts.length == 2 ? parts[1] : "").getBytes(StandardCharsets.UTF_8);
        return Optional.of(new Proof.Key(
                parts[0], secret -> MessageDigest.isEqual(password, secret.getBytes(StandardCharsets.UTF_8)), true));
    }

    /**
     * Tells whether the {@code Host} of a request is a name that only this cluster can have. A web page can point any
     * name of its own at a node, and so read the console through a browser in the node's network.
     */
    private static final class HostNames {
        private HostNames() {}

        /**
         * Returns the name without its port, unless it is an IP address, {@code localhost} or among the given names.
         */
        static Optional<String> foreign(String header, List<String> known) {
            String name = normal(header.replaceFirst(":[0-9]*$", ""));
            boolean isOurs = name.isEmpty() // no browser leaves the header out
                    || name.equals("localhost")
                    || NetUtil.isValidIpV4Address(name)
                    || NetUtil.isValidIpV6Address(name)
                    || known.stream().map(HostNames::normal).anyMatch(name::equals);
            return isOurs ? Optional.empty() : Optional.of(name);
        }

        private static String normal(String name) {
            return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        }
    }
}
