package io.github.raftns.rpc.tls;

import java.util.List;
import java.util.Optional;

/**
 * Holds the TLS settings of a server.
 *
 * @param files where the certificate comes from; empty = one that the server makes for itself after each start, which
 *     clients cannot verify
 * @param clients whether they are asked for certificates
 * @param verifyClients whether the certificate of a client must come from a trusted authority; else any will do
 * @param protocols empty = those of the JDK
 * @param ciphers empty = the default ones
 */
public record TlsSettings(
        TlsMode mode,
        Optional<TlsFiles> files,
        ClientCertificates clients,
        boolean verifyClients,
        List<String> protocols,
        List<String> ciphers) {
    public TlsSettings {
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
    }

    public static TlsSettings disabled() {
        return selfSigned(TlsMode.DISABLED);
    }

    /** Returns settings with a certificate that the server makes for itself. */
    public static TlsSettings selfSigned(TlsMode mode) {
        return new TlsSettings(mode, Optional.empty(), ClientCertificates.NONE, false, List.of(), List.of());
    }

    /** Returns settings that ask for no client certificate and use the default protocols and ciphers. */
    public static TlsSettings of(TlsMode mode, TlsFiles files) {
        return new TlsSettings(mode, Optional.of(files), ClientCertificates.NONE, false, List.of(), List.of());
    }
}
