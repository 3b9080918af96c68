package io.github.raftns.rpc.tls;

import io.github.raftns.rpc.model.Printable;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the TLS context of a client, and reloads it when its files change. {@link #reload} belongs to one thread; any
 * thread may call the rest.
 */
public final class ClientTls {
    private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);

    private final TlsOptions options;
    private final Optional<TlsFiles> identity;
    private final Optional<NamedFile> authorities;
    private volatile SslContext context;
    private Contents inUse;
    private String complaint = "";

    private record Contents(Optional<TlsContents> identity, Optional<ByteBuffer> authorities) {}

    /** @throws TlsFault when a file cannot be used */
    public ClientTls(TlsOptions options) throws TlsFault {
        this.options = options;
        identity = options.certificate()
                .map(chain -> new TlsFiles(
                        new NamedFile("the TLS certificate", chain),
                        new NamedFile("the TLS key", options.key().orElseThrow()),
                        Optional.empty(),
                        Optional.empty()));
        authorities = options.authorities().map(file -> new NamedFile("the TLS authority", file));
        use(read());
    }

    public boolean verifiesServers() {
        return options.verify();
    }

    /** Returns the handler of a new connection to this host. */
    public SslHandler newHandler(ByteBufAllocator allocator, String host, int port) {
        return context.newHandler(allocator, options.serverName().orElse(host), port);
    }

    /** Uses the files for new connections if they have changed and work. Otherwise it logs the reason once. */
    public void reload() {
        try {
            Contents now = read();
            if (!now.equals(inUse)) {
                use(now);
            }
            complaint = "";
        } catch (TlsFault bad) {
            if (!bad.getMessage().equals(complaint)) {
                complaint = bad.getMessage();
                LOG.warn("event=tls-refused reason={}", Printable.quoted(complaint));
            }
        }
    }

    private Contents read() throws TlsFault {
        return new Contents(
                identity.isPresent() ? Optional.of(TlsContents.read(identity.get(), false)) : Optional.empty(),
                authorities.isPresent() ? Optional.of(TlsContents.read(authorities.get())) : Optional.empty());
    }

    private void use(Contents contents) throws TlsFault {
        SslContextBuilder builder = SslContextBuilder.forClient();
        if (identity.isPresent()) {
            // A trial handshake shows whether the key belongs to the certificate.
            LoadedTls.of(
                    TlsSettings.of(TlsMode.ENFORCING, identity.get()),
                    identity.get(),
                    contents.identity().orElseThrow());
            builder = LoadedTls.client(identity.get(), contents.identity().orElseThrow());
        }
        if (!options.verify()) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else if (authorities.isPresent()) {
            builder.trustManager(
                    Pem.certificates(authorities.get(), contents.authorities().orElseThrow()));
        }
        try {
            context = builder.sslProvider(SslProvider.JDK)
                    .endpointIdentificationAlgorithm(options.verify() ? "HTTPS" : null)
                    .build();
        } catch (SSLException failed) {
            throw new TlsFault("TLS cannot be set up: " + TlsFault.reason(failed), failed);
        }
        inUse = contents;
    }
}
