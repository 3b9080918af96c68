package io.github.raftns.rpc.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;

/**
 * Holds a server context that is known to work: the key belongs to the certificate, and a handshake with it succeeds.
 *
 * @param client for connections to servers like this one; it shows the same certificate if it is asked for one
 * @param certificate the server's own
 * @param trust verifies clients against a file of authorities; empty if the server does not
 * @param clusterKey present if the certificate is that of a cluster key
 */
record LoadedTls(
        Supplier<SSLEngine> server,
        Supplier<SSLEngine> client,
        X509Certificate certificate,
        Optional<X509TrustManager> trust,
        Optional<ClusterKey> clusterKey) {
    private static final String SELF_SIGNED_NAME = "raftns";

    /** Loads the certificate and key from the contents of the files. */
    static LoadedTls of(TlsSettings settings, TlsFiles files, TlsContents contents) throws TlsFault {
        SslContextBuilder client = client(files, contents);
        SslContextBuilder server = server(files, contents);
        Optional<X509TrustManager> trust = Optional.empty();
        if (!settings.verifyClients()) {
            server.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else if (contents.trusted().isPresent()) {
            trust = Optional.of(MemberTrust.authorities(Pem.certificates(
                    files.trusted().orElseThrow(), contents.trusted().get())));
            server.trustManager(trust.get());
        }
        return proven(settings, server, client, trust, files.chain() + " and " + files.key());
    }

    /** Loads a context for members that verify each other. This node's certificate must itself be a member's. */
    static LoadedTls mutual(
            TlsSettings settings,
            TlsFiles files,
            TlsContents contents,
            Supplier<List<String>> hosts,
            boolean mayHaveExpired)
            throws TlsFault {
        MemberTrust trust = new MemberTrust(
                Pem.certificates(
                        files.trusted().orElseThrow(), contents.trusted().orElseThrow()),
                hosts);
        SslContextBuilder client = client(files, contents);
        LoadedTls tried = proven(
                settings,
                server(files, contents).trustManager(trust),
                client,
                Optional.of(trust),
                files.chain() + " and " + files.key());
        try {
            trust.checkOwn(Pem.certificates(files.chain(), contents.chain()), mayHaveExpired);
            return new LoadedTls(
                    tried.server(),
                    engines(client.trustManager(trust).build()),
                    tried.certificate(),
                    tried.trust(),
                    Optional.empty());
        } catch (CertificateException | SSLException refused) {
            throw new TlsFault(
                    files.chain() + ": with " + files.trusted().orElseThrow() + ", other nodes would refuse it: "
                            + TlsFault.reason(refused),
                    refused);
        }
    }

    /** Returns a client that shows the certificate of the files, and checks no host name. */
    static SslContextBuilder client(TlsFiles files, TlsContents contents) throws TlsFault {
        X509Certificate[] chain = Pem.certificates(files.chain(), contents.chain());
        return SslContextBuilder.forClient()
                // The connection is given no host name. MemberTrust compares the certificate with all members' hosts.
                .endpointIdentificationAlgorithm(null)
                .keyManager(PrivateKeys.read(files, contents.key(), chain[0].getPublicKey()), chain);
    }

    private static SslContextBuilder server(TlsFiles files, TlsContents contents) throws TlsFault {
        X509Certificate[] chain = Pem.certificates(files.chain(), contents.chain());
        return SslContextBuilder.forServer(PrivateKeys.read(files, contents.key(), chain[0].getPublicKey()), chain);
    }

    /** Creates a self-signed certificate for this process. Its key is never written to disk. */
    static LoadedTls selfSigned(TlsSettings settings) throws TlsFault {
        SelfSignedCertificate made = SelfSignedCertificate.make(SELF_SIGNED_NAME);
        return proven(
                settings,
                SslContextBuilder.forServer(made.key(), made.certificate())
                        .trustManager(InsecureTrustManagerFactory.INSTANCE),
                SslContextBuilder.forClient().endpointIdentificationAlgorithm(null),
                Optional.empty(),
                "the certificate for tests");
    }

    private static LoadedTls proven(
            TlsSettings settings,
            SslContextBuilder server,
            SslContextBuilder asking,
            Optional<X509TrustManager> trust,
            String what)
            throws TlsFault {
        try {
            SslContext trial = limited(settings, server).build();
            SslContext client = limited(settings, asking)
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .build();
            X509Certificate certificate =
                    TrialHandshake.between(engines(client).get(), engines(trial).get());
            return new LoadedTls(
                    engines(server.clientAuth(settings.clients().netty()).build()),
                    engines(client),
                    certificate,
                    trust,
                    Optional.empty());
        } catch (SSLException | IllegalArgumentException failed) {
            throw new TlsFault(
                    what + ": no handshake succeeds with them (does the key belong to the certificate? protocols "
                            + settings.protocols() + ", ciphers " + settings.ciphers() + "): "
                            + TlsFault.reason(failed),
                    failed);
        }
    }

    private static Supplier<SSLEngine> engines(SslContext context) {
        return () -> context.newEngine(ByteBufAllocator.DEFAULT);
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
}
