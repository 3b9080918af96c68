package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the host names of peers in the background, so that no caller ever waits for DNS. A name in use is resolved
 * again every second, and the last good answer is kept while that fails. Thread-safe.
 */
final class AddressResolver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AddressResolver.class);
    private static final Duration REFRESH = Duration.ofSeconds(1);
    private static final int LOOKUPS_MAX = 64;

    private final MonotonicClock clock;
    private final ExecutorService lookups = ThreadPools.direct("peer-lookup", LOOKUPS_MAX);
    private final Map<String, Name> names = new ConcurrentHashMap<>();

    AddressResolver(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Returns the IP address and port at once, or empty while the name has never been resolved. */
    Optional<Endpoint> now(HostPort address) {
        return soon(address).getNow(Optional.empty());
    }

    /** Does the same, but waits for a lookup in progress if there is no earlier answer. */
    CompletableFuture<Optional<Endpoint>> soon(HostPort address) {
        String host = address.host();
        CompletableFuture<Optional<String>> ip = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)
                ? CompletableFuture.completedFuture(Optional.of(host))
                : names.computeIfAbsent(host, Name::new).ip();
        return ip.thenApply(found -> found.map(literal -> new Endpoint(literal, address.port())));
    }

    @Override
    public void close() {
        lookups.shutdownNow();
    }

    private final class Name {
        private final String host;
        private CompletableFuture<Optional<String>> lookup; // the last one begun; null before the first
        private long begunNanos;
        private volatile Optional<String> known = Optional.empty();
        private volatile boolean failing;

        Name(String host) {
            this.host = host;
        }

        synchronized CompletableFuture<Optional<String>> ip() {
            long now = clock.nanoTime();
            if (lookup == null || (lookup.isDone() && now - begunNanos >= REFRESH.toNanos())) {
                begunNanos = now;
                try {
                    lookup = CompletableFuture.supplyAsync(this::resolve, lookups);
                } catch (RejectedExecutionException busyOrClosed) {
                    lookup = CompletableFuture.completedFuture(known);
                }
            }
            return known.isPresent() ? CompletableFuture.completedFuture(known) : lookup;
        }

        private Optional<String> resolve() {
            try {
                known = Optional.of(InetAddress.getByName(host).getHostAddress());
                failing = false;
            } catch (UnknownHostException unknown) {
                if (!failing) {
                    LOG.warn("the name {} of a peer cannot be resolved; trying again", Printable.excerpt(host));
                }
                failing = true;
            }
            return known;
        }
    }
}
