package io.github.raftns.rpc.tls;

import io.netty.handler.ssl.ClientAuth;

/** Says whether clients are asked for a certificate of their own. */
public enum ClientCertificates {
    NONE(ClientAuth.NONE),
    /** Clients are asked for a certificate, but are also served without one. */
    OPTIONAL(ClientAuth.OPTIONAL),
    /** The handshake fails without a client certificate. */
    REQUIRE(ClientAuth.REQUIRE);

    private final ClientAuth netty;

    ClientCertificates(ClientAuth netty) {
        this.netty = netty;
    }

    ClientAuth netty() {
        return netty;
    }
}
