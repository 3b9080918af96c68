package io.github.raftns.rpc.tls;

import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Holds the content of {@code cluster.pem}, the file that all nodes of a cluster share. A node shows the file's first
 * certificate, and trusts a peer that shows any of them, whatever its dates and names. Further secrets are derived from
 * the file's private keys. A file has several certificates and keys only for a rotation. Immutable.
 *
 * <p>The JDK's key stores and certificate paths are not used, because they add half a second to a node's start.
 */
public final class ClusterKey {
    public static final String FILE_NAME = "cluster.pem";

    private static final String NAME = "raftns";

    /** The subject of a generated certificate. */
    static final X500Principal SUBJECT = new X500Principal("CN=" + NAME);

    private static final String DERIVATION = "HmacSHA256";

    private final List<X509Certificate> certificates;
    private final PrivateKey key;
    private final List<byte[]> encodedKeys;

    private ClusterKey(List<X509Certificate> certificates, PrivateKey key, List<byte[]> encodedKeys) {
        this.certificates = certificates;
        this.key = key;
        this.encodedKeys = encodedKeys;
    }

    /** Returns the text of a new file. */
    public static String generate() throws TlsFault {
        return SelfSignedCertificate.make(NAME).pem();
    }

    static ClusterKey parse(TlsFiles file, ByteBuffer content) throws TlsFault {
        List<X509Certificate> certificates = List.of(Pem.certificates(file.chain(), content));
        PrivateKey key = PrivateKeys.read(file, content, certificates.getFirst().getPublicKey());
        return new ClusterKey(certificates, key, Pem.privateKeys(file.key(), content));
    }

    /**
     * Returns one secret for each private key, in the order of the file. Neither a key nor the secret of another
     * purpose can be computed from it.
     */
    public List<String> secrets(String purpose) {
        return encodedKeys.stream().map(encoded -> derive(encoded, purpose)).toList();
    }

    /** Returns the secret of the first private key in the text of a file, or nothing if it has none. */
    public static Optional<String> firstSecret(NamedFile file, String text, String purpose) throws TlsFault {
        return Pem.privateKeys(file, StandardCharsets.ISO_8859_1.encode(text)).stream()
                .findFirst()
                .map(encoded -> derive(encoded, purpose));
    }

    private static String derive(byte[] encodedKey, String purpose) {
        try {
            Mac mac = Mac.getInstance(DERIVATION);
            mac.init(new SecretKeySpec(encodedKey, DERIVATION));
            return HexFormat.of().formatHex(mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JVM must offer " + DERIVATION, missing);
        }
    }

    /** Returns the fields of a log line that tell the steps of a rotation apart. */
    String logFields() {
        return " serial=" + certificates.getFirst().getSerialNumber().toString(16) + " certificates="
                + certificates.size() + " keys=" + encodedKeys.size();
    }

    /** Returns engines that have completed a handshake with each other. */
    LoadedTls load(NamedFile file) throws TlsFault {
        Trust trust = new Trust();
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {new Identity()}, new TrustManager[] {trust}, null);
            X509Certificate shown = TrialHandshake.between(engine(context, true), engine(context, false));
            return new LoadedTls(
                    () -> engine(context, false),
                    () -> engine(context, true),
                    shown,
                    Optional.of(trust),
                    Optional.of(this));
        } catch (GeneralSecurityException | SSLException failed) {
            throw new TlsFault(
                    file + ": no handshake succeeds with it; its first private key must belong to its first"
                            + " certificate: " + TlsFault.reason(failed),
                    failed);
        }
    }

    private static SSLEngine engine(SSLContext context, boolean dials) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(dials);
        engine.setNeedClientAuth(true);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        return engine;
    }

    /** Offers the first certificate and its key to every peer. */
    private final class Identity extends X509ExtendedKeyManager {
        @Override
        public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
            return List.of(keyTypes).contains(key.getAlgorithm()) ? NAME : null;
        }

        @Override
        public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
            return keyType.equals(key.getAlgorithm()) ? NAME : null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return new X509Certificate[] {certificates.getFirst()};
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return key;
        }

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return chooseEngineClientAlias(keyTypes, issuers, null);
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return chooseEngineServerAlias(keyType, issuers, null);
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return new String[] {NAME};
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return new String[] {NAME};
        }
    }

    /**
     * Trusts exactly the certificates of the file. The handshake proves that the peer has the key of the one it shows.
     */
    private final class Trust extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            if (!certificates.contains(chain[0])) {
                throw new CertificateException("its certificate is not in this node's " + FILE_NAME);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
