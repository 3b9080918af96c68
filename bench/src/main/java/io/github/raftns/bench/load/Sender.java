package io.github.raftns.bench.load;

import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.tls.ClientTls;
import java.util.Optional;

/** Says whether the load generator signs its requests, and whether it uses TLS. */
public record Sender(RequestSigner signer, Optional<ClientTls> tls) {
    public static final Sender PLAIN = new Sender(RequestSigner.NONE, Optional.empty());
}
