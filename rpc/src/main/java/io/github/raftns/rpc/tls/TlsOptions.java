package io.github.raftns.rpc.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Says how a client uses TLS: whom it trusts, and which certificate it shows. All files are in PEM. Start with {@link
 * #trusting}, {@link #trustingJdkAuthorities} or {@link #unverified}.
 *
 * @param verify whether a server's certificate must come from a trusted authority and name the server
 * @param authorities empty for those of the JDK
 * @param serverName the name that every server's certificate must have; empty for the host that is dialled
 * @param certificate the client's own chain, given together with {@code key}
 * @param key its private key in PKCS#8, PKCS#1 or SEC 1, without a password
 */
public record TlsOptions(
        boolean verify,
        Optional<Path> authorities,
        Optional<String> serverName,
        Optional<Path> certificate,
        Optional<Path> key) {
    /** @throws IllegalArgumentException when only one of certificate and key is given */
    public TlsOptions {
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException("a client certificate and its key must be given together");
        }
    }

    public static TlsOptions trusting(Path authorities) {
        return new TlsOptions(true, Optional.of(authorities), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static TlsOptions trustingJdkAuthorities() {
        return new TlsOptions(true, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Encrypts, but accepts any server. A node in TLS test mode can be reached in no other way. */
    public static TlsOptions unverified() {
        return new TlsOptions(false, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public TlsOptions withServerName(String name) {
        return new TlsOptions(verify, authorities, Optional.of(name), certificate, key);
    }

    public TlsOptions withCertificate(Path chain, Path privateKey) {
        return new TlsOptions(verify, authorities, serverName, Optional.of(chain), Optional.of(privateKey));
    }
}
