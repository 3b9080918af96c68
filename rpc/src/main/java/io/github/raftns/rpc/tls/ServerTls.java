package io.github.raftns.rpc.tls;

import io.github.raftns.rpc.model.Printable;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Files;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the TLS context of one server and reloads it when its files change. New connections get the newest context that
 * passed a trial handshake, and open ones keep theirs. One thread calls {@link #lookAgain}, and any the rest.
 */
public final class ServerTls {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);

    /** The result of checking the files for changes. */
    public enum Look {
        UNCHANGED,
        /** New connections use the new contents of the files. */
        RENEWED,
        /** The files cannot be read or do not work, so new connections keep using the previous context. */
        REFUSED
    }

    private static final String MADE = "made for as long as this process runs";

    private static final Loader CLUSTER_KEY = (settings, files, contents) ->
            ClusterKey.parse(files, contents.key()).load(files.key());

    private interface Loader {
        LoadedTls load(TlsSettings settings, TlsFiles files, TlsContents contents) throws TlsFault;
    }

    private final TlsSettings settings;
    private final Loader loader;

    private volatile LoadedTls current; // null while handshakes are refused
    private TlsContents inUse; // null without files; written only by load and lookAgain
    private TlsContents refused;
    private volatile String complaint = "";
    /** Guarded by this. It is null while the self-signed certificate is deferred until the first TLS client. */
    private CompletableFuture<Void> prepared = CompletableFuture.completedFuture(null);

    private ServerTls(TlsSettings settings, Loader loader) {
        this.settings = settings;
        this.loader = loader;
    }

    /** Returns an instance that refuses all handshakes. */
    public static ServerTls disabled() {
        return new ServerTls(TlsSettings.disabled(), LoadedTls::of);
    }

    /**
     * Reads the files, or makes a self-signed certificate. With the default permissive settings, that certificate is
     * made only for the first TLS client, because it takes a new JVM a second and is rarely needed.
     *
     * @throws TlsFault if the settings or the files do not work
     */
    public static ServerTls load(TlsSettings settings) throws TlsFault {
        return load(settings, LoadedTls::of);
    }

    /**
     * Reads the files of a server whose peers are servers like it. Both ends of a connection must show a certificate
     * from the trusted authorities that names one of the hosts.
     *
     * @param hosts asked at each handshake, on any thread
     * @throws TlsFault also if this server's own certificate would be refused, unless it has expired: that happens to
     *     a running server too, and must not keep it from starting again
     */
    public static ServerTls loadMutual(TlsFiles files, Supplier<List<String>> hosts) throws TlsFault {
        AtomicBoolean first = new AtomicBoolean(true);
        return load(
                mutualSettings(files),
                (settings, named, contents) ->
                        LoadedTls.mutual(settings, named, contents, hosts, first.getAndSet(false)));
    }

    /**
     * Returns an instance that refuses all handshakes until {@link #lookAgain} has found a {@link ClusterKey} in the
     * file, which other users must not be able to read. Both ends of a connection must then show a certificate of that
     * file.
     */
    public static ServerTls ofClusterKey(NamedFile file) {
        return new ServerTls(mutualSettings(new TlsFiles(file, file, Optional.empty(), Optional.empty())), CLUSTER_KEY);
    }

    private static TlsSettings mutualSettings(TlsFiles files) {
        return new TlsSettings(
                TlsMode.ENFORCING, Optional.of(files), ClientCertificates.REQUIRE, true, List.of(), List.of());
    }

    private static ServerTls load(TlsSettings settings, Loader loader) throws TlsFault {
        ServerTls tls = new ServerTls(settings, loader);
        if (settings.mode() == TlsMode.DISABLED) {
            return tls;
        }
        if (settings.equals(TlsSettings.selfSigned(TlsMode.PERMISSIVE))) {
            tls.prepared = null;
            return tls;
        }
        if (settings.files().isEmpty()) {
            tls.take(LoadedTls.selfSigned(settings), MADE);
            return tls;
        }
        TlsFiles files = settings.files().get();
        tls.inUse = TlsContents.read(files, settings.verifyClients());
        tls.take(loader.load(settings, files, tls.inUse), files.toString());
        return tls;
    }

    /** Returns a future that completes, on any thread, once {@link #newHandler} may be called. */
    public synchronized CompletableFuture<Void> prepared() {
        if (prepared == null) {
            prepared = CompletableFuture.runAsync(this::makeCertificate).whenComplete((done, fault) -> {
                if (fault != null) {
                    LOG.error("event=tls-failed", fault);
                }
            });
        }
        return prepared;
    }

    private void makeCertificate() {
        try {
            take(LoadedTls.selfSigned(settings), MADE);
        } catch (TlsFault none) {
            LOG.error("event=tls-failed reason={}", Printable.quoted(String.valueOf(none.getMessage())));
        }
    }

    public TlsMode mode() {
        return settings.mode();
    }

    /**
     * Returns whether clients are asked for certificates, and those are verified against a file of authorities. The
     * JDK's authorities do not count, since any of them could then issue an identity.
     */
    public boolean verifiesClients() {
        return settings.verifyClients()
                && settings.clients() != ClientCertificates.NONE
                && settings.files().flatMap(TlsFiles::trusted).isPresent();
    }

    /**
     * Returns the names in the certificate of an accepted connection's client, or none unless it passes verification
     * now. The handshake does not show that, since one that resumes a session verifies nothing.
     */
    public List<String> verifiedNames(SslHandler connection) {
        return verifiesClients() && whyNoLongerTrusted(connection).isEmpty()
                ? CertificateNames.all(peerChain(connection)[0])
                : List.of();
    }

    /**
     * Returns why the peer of an established connection would be refused now, if it would. Its certificate may have
     * expired since, or its authority or its host may have been removed. Only if this server verifies
     * its peers.
     */
    public Optional<String> whyNoLongerTrusted(SslHandler connection) {
        X509Certificate[] chain = peerChain(connection);
        if (chain.length == 0) {
            return Optional.of("the peer has shown no certificate");
        }
        try {
            current.trust().orElseThrow().checkClientTrusted(chain, "UNKNOWN");
            return Optional.empty();
        } catch (CertificateException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    private static X509Certificate[] peerChain(SslHandler connection) {
        try {
            return Stream.of(connection.engine().getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new);
        } catch (SSLPeerUnverifiedException none) {
            return new X509Certificate[0];
        }
    }

    /** Returns why the present content of the files is not in use, if it is not. */
    public Optional<String> whyFilesAreRefused() {
        return Optional.of(complaint).filter(text -> !text.isEmpty());
    }

    /** Returns whether the certificate comes from a cluster key, or will once there is one. */
    public boolean isOfClusterKey() {
        return loader.equals(CLUSTER_KEY);
    }

    /** Returns the cluster key in use. */
    public Optional<ClusterKey> clusterKey() {
        return Optional.ofNullable(current).flatMap(LoadedTls::clusterKey);
    }

    /** Returns whether there is a certificate in use. */
    public boolean hasCertificate() {
        return current != null;
    }

    /** Returns whether the certificate comes from files, which may change. */
    public boolean hasFiles() {
        return settings.mode() != TlsMode.DISABLED && settings.files().isPresent();
    }

    /** Returns when the certificate in use expires, or nothing without TLS. */
    public Optional<Instant> notAfter() {
        return Optional.ofNullable(current)
                .map(loaded -> loaded.certificate().getNotAfter().toInstant());
    }

    /** Returns the handler for a new connection, or empty without TLS. Call it after {@link #prepared} is done. */
    public Optional<SslHandler> newHandler() {
        return Optional.ofNullable(current)
                .map(loaded -> new SslHandler(loaded.server().get()));
    }

    /**
     * Returns the handler of a connection to another server, which shows this server's certificate if it is asked for
     * one. It verifies that server only if its TLS is mutual. Empty when there is no TLS.
     */
    public Optional<SslHandler> newClientHandler() {
        return Optional.ofNullable(current)
                .map(loaded -> new SslHandler(loaded.client().get()));
    }

    /**
     * Rereads the files and uses their contents if these are new and work. Each failure is logged and returned once, so
     * files that stay bad give {@link Look#UNCHANGED}.
     */
    public Look lookAgain() {
        if (!hasFiles()) {
            return Look.UNCHANGED;
        }
        TlsFiles files = settings.files().orElseThrow();
        if (current == null && Files.notExists(files.key().file())) {
            complaint = "";
            return Look.UNCHANGED;
        }
        try {
            TlsContents contents = read(files);
            if (contents.equals(inUse)) {
                refused = null; // so that the same bad files are reported again if they return
                complaint = "";
                return Look.UNCHANGED;
            }
            if (contents.equals(refused)) {
                return Look.UNCHANGED;
            }
            refused = contents; // cleared below if loading succeeds
            take(loader.load(settings, files, contents), files.toString());
            refused = null;
            inUse = contents;
            complaint = "";
            return Look.RENEWED;
        } catch (TlsFault bad) {
            if (bad.getMessage().equals(complaint)) {
                return Look.UNCHANGED;
            }
            complaint = bad.getMessage();
            LOG.warn("event=tls-refused kept-until={} reason={}", notAfter().orElse(null), Printable.quoted(complaint));
            return Look.REFUSED;
        }
    }

    private TlsContents read(TlsFiles files) throws TlsFault {
        return isOfClusterKey()
                ? TlsContents.readPrivate(files.key())
                : TlsContents.read(files, settings.verifyClients());
    }

    private void take(LoadedTls loaded, String from) {
        current = loaded;
        X509Certificate certificate = loaded.certificate();
        LOG.info(
                "event=tls mode={} subject={} until={} from=\"{}\"{}",
                settings.mode(),
                Printable.quoted(certificate.getSubjectX500Principal().getName()),
                certificate.getNotAfter().toInstant(),
                from,
                loaded.clusterKey().map(ClusterKey::logFields).orElse(""));
    }
}
