package io.github.raftns.rpc.client;

import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.ServerTls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;

/** Says how an {@link RpcClient} encrypts its connections and signs its requests. */
public record ClientSecurity(Tls tls, RequestSigner signer) {
    public static final ClientSecurity NONE =
            new ClientSecurity((allocator, address) -> Optional.empty(), RequestSigner.NONE);

    /** Makes the TLS handler of each new connection. Called on event loops. */
    @FunctionalInterface
    public interface Tls {
        /** Returns nothing for a plain connection. */
        Optional<SslHandler> newHandler(ByteBufAllocator allocator, HostPort address);
    }

    /** Returns the TLS and the signer for a client that connects to nodes. */
    public static ClientSecurity of(Optional<ClientTls> tls, Optional<Credentials> credentials, WallClock clock) {
        return new ClientSecurity(
                (allocator, address) -> tls.map(loaded -> loaded.newHandler(allocator, address.host(), address.port())),
                credentials.map(key -> RequestSigner.forNodes(key, clock)).orElse(RequestSigner.NONE));
    }

    /** Returns the security of a server's outgoing calls, which present its certificate if it has TLS. */
    public static ClientSecurity of(ServerTls own, RequestSigner signer) {
        return new ClientSecurity((allocator, address) -> own.newClientHandler(), signer);
    }
}
