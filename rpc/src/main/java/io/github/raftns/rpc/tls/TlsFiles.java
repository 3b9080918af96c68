package io.github.raftns.rpc.tls;

import java.util.Optional;

/**
 * Names the PEM files of a server's certificate, key and trusted authorities.
 *
 * @param chain certificates, the server's own first
 * @param key its private key
 * @param keyPassword of an encrypted key
 * @param trusted authorities that clients' certificates must come from; empty = those of the JDK. Read only when
 *     clients are verified
 */
public record TlsFiles(NamedFile chain, NamedFile key, Optional<String> keyPassword, Optional<NamedFile> trusted) {
    /** Omits the password. */
    @Override
    public String toString() {
        return chain
                + (key.equals(chain) ? "" : ", " + key)
                + trusted.map(file -> ", " + file).orElse("");
    }
}
