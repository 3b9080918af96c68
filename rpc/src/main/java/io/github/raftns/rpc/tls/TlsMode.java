package io.github.raftns.rpc.tls;

/** Says whether a server accepts plain connections, TLS or both. */
public enum TlsMode {
    /** A TLS handshake is refused. */
    DISABLED,
    /** The client chooses between TLS and plain text. */
    PERMISSIVE,
    /** A connection without TLS is refused. */
    ENFORCING
}
