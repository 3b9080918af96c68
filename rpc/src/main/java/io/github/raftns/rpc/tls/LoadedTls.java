package io.github.raftns.rpc.tls;

import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import javax.net.ssl.SSLException;

/**
 * A context that is known to work: the key belongs to the certificate, and a client that trusts everybody comes through
 * a handshake with it.
 *
 * @param client of that client, which shows the server's own certificate if it is asked for one
 * @param certificate the server's own
 */
record LoadedTls(SslContext context, SslContext client, X509Certificate certificate) {
    private static final String SELF_SIGNED_NAME = "raftns";

    /** With the certificate that the files held. */
    static LoadedTls of(TlsSettings settings, TlsFiles files, TlsContents contents) throws TlsFault {
        certificates(files.chain(), contents.chain());
        SslContextBuilder builder;
        SslContextBuilder client;
        String password = files.keyPassword().orElse(null);
        try {
            builder = SslContextBuilder.forServer(stream(contents.chain()), stream(contents.key()), password);
            client = SslContextBuilder.forClient()
                    .keyManager(stream(contents.chain()), stream(contents.key()), password);
        } catch (IllegalArgumentException wrong) {
            // the chain was readable just now
            throw new TlsFault(
                    files.key()
                            + ": holds no private key that can be read with the given password; expected PKCS#8 in PEM"
                            + causeOf(wrong),
                    wrong);
        }
        if (!settings.verifyClients()) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else if (contents.trusted().isPresent()) {
            builder.trustManager(certificates(
                    files.trusted().orElseThrow(), contents.trusted().get()));
        }
        return proven(settings, builder, client, files.chain() + " and " + files.key());
    }

    /** With a certificate for this one start, whose key is never written to disk. */
    static LoadedTls selfSigned(TlsSettings settings) throws TlsFault {
        SelfSignedCertificate made = SelfSignedCertificate.make(SELF_SIGNED_NAME);
        return proven(
                settings,
                SslContextBuilder.forServer(made.key(), made.certificate())
                        .trustManager(InsecureTrustManagerFactory.INSTANCE),
                SslContextBuilder.forClient(),
                "the certificate for tests");
    }

    private static LoadedTls proven(
            TlsSettings settings, SslContextBuilder server, SslContextBuilder asking, String what) throws TlsFault {
        try {
            SslContext trial = limited(settings, server).build();
            SslContext client = limited(settings, asking)
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .build();
            X509Certificate certificate = TrialHandshake.between(client, trial);
            return new LoadedTls(server.clientAuth(settings.clients().netty()).build(), client, certificate);
        } catch (SSLException | IllegalArgumentException failed) {
            throw new TlsFault(
                    what + ": no handshake succeeds with them (does the key belong to the certificate? protocols "
                            + settings.protocols() + ", ciphers " + settings.ciphers() + "): "
                            + TlsFault.reason(failed),
                    failed);
        }
    }

    private static SslContextBuilder limited(TlsSettings settings, SslContextBuilder builder) {
        builder.sslProvider(SslProvider.JDK);
        if (!settings.protocols().isEmpty()) {
            builder.protocols(settings.protocols());
        }
        if (!settings.ciphers().isEmpty()) {
            builder.ciphers(settings.ciphers());
        }
        return builder;
    }

    private static X509Certificate[] certificates(NamedFile file, ByteBuffer content) throws TlsFault {
        Collection<X509Certificate> certificates;
        try {
            certificates = CertificateFactory.getInstance("X.509").generateCertificates(stream(content)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException wrong) {
            throw new TlsFault(
                    file + ": holds no certificate that can be read; expected X.509 in PEM: " + TlsFault.reason(wrong),
                    wrong);
        }
        if (certificates.isEmpty()) {
            throw new TlsFault(file + ": holds no certificate; expected X.509 in PEM");
        }
        return certificates.toArray(new X509Certificate[0]);
    }

    private static InputStream stream(ByteBuffer content) {
        return new ByteBufInputStream(Unpooled.wrappedBuffer(content));
    }

    private static String causeOf(Throwable thrown) {
        return thrown.getCause() == null ? "" : ": " + TlsFault.reason(thrown.getCause());
    }
}
