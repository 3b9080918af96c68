package io.github.raftns.rpc.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts the certificates that come from the given authorities and name one of the given hosts. It decides within the
 * handshake, so nothing is sent to or read from any other peer. Thread-safe.
 */
final class MemberTrust implements X509TrustManager {
    private final X509TrustManager authorities;
    private final Supplier<List<String>> hosts;

    /**
     * The certificates of cluster keys that stand among the authorities, as they do while nodes change over from one.
     */
    private final List<X509Certificate> ofClusterKeys;

    MemberTrust(X509Certificate[] trusted, Supplier<List<String>> hosts) throws TlsFault {
        this.hosts = hosts;
        authorities = authorities(trusted);
        ofClusterKeys = Stream.of(trusted)
                .filter(certificate -> certificate.getSubjectX500Principal().equals(ClusterKey.SUBJECT))
                .toList();
    }

    /** Returns a trust manager that checks only the authority, the dates and the usage of a certificate. */
    static X509TrustManager authorities(X509Certificate[] trusted) throws TlsFault {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < trusted.length; i++) {
                store.setCertificateEntry(Integer.toString(i), trusted[i]);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException failed) {
            throw new TlsFault("this JVM cannot verify certificates: " + TlsFault.reason(failed), failed);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0]; // so that a peer shows a foreign certificate too, and the log can name it
    }

    void checkOwn(X509Certificate[] chain, boolean mayHaveExpired) throws CertificateException {
        try {
            check(chain);
        } catch (CertificateException refused) {
            if (!mayHaveExpired || !(refused.getCause() instanceof CertificateExpiredException)) {
                throw refused;
            }
        }
    }

    /** Every member both dials and accepts, so its certificate must be good for both. */
    void check(X509Certificate[] chain) throws CertificateException {
        if (ofClusterKeys.contains(chain[0])) {
            return;
        }
        List<String> names = CertificateNames.hosts(chain[0]);
        String certificate = "the certificate for " + names;
        try {
            chain[0].checkValidity();
        } catch (CertificateException outside) {
            throw new CertificateException(
                    certificate + " is valid only from "
                            + chain[0].getNotBefore().toInstant() + " to "
                            + chain[0].getNotAfter().toInstant(),
                    outside);
        }
        try {
            authorities.checkClientTrusted(chain, "UNKNOWN");
            authorities.checkServerTrusted(chain, "UNKNOWN");
        } catch (CertificateException untrusted) {
            throw new CertificateException(
                    certificate + " from " + chain[0].getIssuerX500Principal().getName()
                            + " is not trusted for both clients and servers: " + TlsFault.deepestReason(untrusted),
                    untrusted);
        }
        List<String> members = hosts.get();
        if (members.stream().noneMatch(host -> names.stream().anyMatch(name -> CertificateNames.covers(name, host)))) {
            throw new CertificateException(certificate + " names no member; expected one of " + members
                    + " among its subject alternative names");
        }
    }
}
