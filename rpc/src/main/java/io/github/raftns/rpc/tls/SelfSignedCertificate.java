package io.github.raftns.rpc.tls;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;

/** Holds a new P-256 key and a certificate that is signed with it and never expires. */
public record SelfSignedCertificate(PrivateKey key, X509Certificate certificate) {
    /** From the year 2000 to the date that RFC 5280 reserves for no expiry, so that a wrong clock does not matter. */
    private static final Instant FROM = Instant.parse("2000-01-01T00:00:00Z");

    private static final Instant UNTIL = Instant.parse("9999-12-31T23:59:59Z");

    /**
     * Makes a key and a certificate for the subject {@code CN=commonName}.
     *
     * @throws TlsFault if this JVM has no provider for ECDSA
     */
    public static SelfSignedCertificate make(String commonName) throws TlsFault {
        try {
            KeyPair keys = CertificateSigner.newKeys();
            CertificateSigner self = new CertificateSigner(commonName, keys.getPrivate());
            return new SelfSignedCertificate(
                    keys.getPrivate(), self.sign(commonName, keys.getPublic(), FROM, UNTIL, new byte[0]));
        } catch (GeneralSecurityException failed) {
            throw new TlsFault(
                    "this JVM cannot make a certificate (does it have the module jdk.crypto.ec?): "
                            + TlsFault.reason(failed),
                    failed);
        }
    }

    /** Returns the certificate and then the key. */
    String pem() throws TlsFault {
        try {
            return Pem.block("CERTIFICATE", certificate.getEncoded()) + Pem.block("PRIVATE KEY", key.getEncoded());
        } catch (CertificateEncodingException failed) {
            throw new TlsFault("this JVM cannot write a certificate: " + TlsFault.reason(failed), failed);
        }
    }

    /** Leaves the key out. */
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
