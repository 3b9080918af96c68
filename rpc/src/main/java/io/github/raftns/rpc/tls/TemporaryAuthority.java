package io.github.raftns.rpc.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * Issues certificates for a local cluster or a test. Its own key exists only in memory, so nobody can issue another
 * certificate once the process has ended.
 */
public final class TemporaryAuthority {
    private final CertificateSigner signer;
    private final X509Certificate certificate;

    /** Makes an authority that is valid for the given time. */
    public TemporaryAuthority(String name, Instant from, Instant until) throws GeneralSecurityException {
        KeyPair keys = CertificateSigner.newKeys();
        signer = new CertificateSigner(name, keys.getPrivate());
        certificate = signer.sign(
                name, keys.getPublic(), from, until, CertificateSigner.authorityExtensions(keys.getPublic()));
    }

    /** Returns the authority's own certificate in PEM. */
    public String pem() throws GeneralSecurityException {
        return Pem.block("CERTIFICATE", certificate.getEncoded());
    }

    /** Does the same as the other {@code issue}, for as long as the authority is valid. */
    public void issue(List<String> hosts, Path certificateFile, Path keyFile)
            throws GeneralSecurityException, IOException {
        issue(hosts, certificate.getNotAfter().toInstant(), certificateFile, keyFile);
    }

    /**
     * Writes a new key, readable only by its owner, and its certificate, which serves both servers and clients.
     *
     * @param hosts host names and IP addresses; the first is also the common name
     */
    public void issue(List<String> hosts, Instant until, Path certificateFile, Path keyFile)
            throws GeneralSecurityException, IOException {
        KeyPair keys = CertificateSigner.newKeys();
        X509Certificate issued = signer.sign(
                hosts.get(0),
                keys.getPublic(),
                certificate.getNotBefore().toInstant(),
                until,
                CertificateSigner.hostExtensions(hosts, certificate.getPublicKey()));
        PrivateFiles.replace(keyFile, Pem.block("PRIVATE KEY", keys.getPrivate().getEncoded()));
        PrivateFiles.replace(certificateFile, Pem.block("CERTIFICATE", issued.getEncoded()));
    }
}
