package io.github.raftns.rpc.client;

import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.ThreadPool;
import io.github.raftns.rpc.time.Timers;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Resolves host names to all their addresses. It has its own threads, because a lookup can block for seconds when DNS
 * fails and must not hold up an event loop. IP literals need no lookup. The last successful answer for each name is
 * cached, and used while DNS fails or hangs. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the results complete futures that callers hold
public final class HostResolver implements AutoCloseable {
    private static final int THREADS = 4;
    /** The most names whose last answer is cached. The least recently used is evicted first. */
    private static final int KEPT_MAX = 256;

    /** Resolves a host name, normally through the JDK. It may block, throw anything, or change its answer. */
    @FunctionalInterface
    public interface LookUp {
        InetAddress[] all(String host) throws UnknownHostException;
    }

    private final Timers timers;
    private final LookUp lookUp;
    private final ThreadPoolExecutor threads;
    /** The lookups in flight. Concurrent callers for one name share one lookup. */
    private final Map<String, CompletableFuture<List<InetAddress>>> inFlight = new ConcurrentHashMap<>();
    /** Guarded by itself. */
    private final Map<String, List<InetAddress>> lastGood = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, List<InetAddress>> eldest) {
            return size() > KEPT_MAX;
        }
    };

    /** @param waitingMax the most names that may wait for a thread; a further one fails at once */
    public HostResolver(Timers timers, int waitingMax) {
        this(timers, waitingMax, InetAddress::getAllByName);
    }

    public HostResolver(Timers timers, int waitingMax, LookUp lookUp) {
        this.timers = timers;
        this.lookUp = lookUp;
        threads = new ThreadPool(
                THREADS, THREADS, new LinkedBlockingQueue<>(waitingMax), new DefaultThreadFactory("rpc-resolve", true));
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Starts a new lookup of the name, which the JDK's cache may answer, and returns at once.
     *
     * @param timeout after this time the last successful answer is used, if there is one
     * @return at least one address. If no earlier answer is cached, it may fail with {@link UnknownHostException} or
     *     {@link RejectedExecutionException}, or never complete while DNS hangs, so the caller needs a deadline
     */
    public CompletableFuture<List<InetAddress>> resolve(String host, Duration timeout) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            return CompletableFuture.completedFuture(List.of(literal));
        }
        CompletableFuture<List<InetAddress>> fresh = fresh(host);
        List<InetAddress> last = lastGood(host);
        if (last == null) {
            return sharedNoMore(fresh);
        }
        CompletableFuture<List<InetAddress>> either = fresh.exceptionally(fault -> last);
        Timers.Timer fallback = timers.after(timeout, () -> either.complete(last));
        either.whenComplete((addresses, fault) -> fallback.cancel());
        return either;
    }

    /** Returns a future that one caller may complete. Unlike {@code copy()}, it does not wrap a failure. */
    private static <T> CompletableFuture<T> sharedNoMore(CompletableFuture<T> shared) {
        CompletableFuture<T> own = new CompletableFuture<>();
        shared.whenComplete((value, fault) -> {
            if (fault == null) {
                own.complete(value);
            } else {
                own.completeExceptionally(fault);
            }
        });
        return own;
    }

    private CompletableFuture<List<InetAddress>> fresh(String host) {
        CompletableFuture<List<InetAddress>> mine = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> already = inFlight.putIfAbsent(host, mine);
        if (already != null) {
            return already;
        }
        try {
            // Any exception must complete the lookup, or all later callers for this name would wait for ever.
            CompletableFuture.supplyAsync(() -> ask(host), threads).whenComplete((addresses, fault) -> {
                inFlight.remove(host, mine); // first, so that a retry from a callback starts a new lookup
                if (fault == null) {
                    mine.complete(addresses);
                } else {
                    mine.completeExceptionally(Futures.cause(fault));
                }
            });
        } catch (RejectedExecutionException tooMany) {
            inFlight.remove(host, mine);
            mine.completeExceptionally(tooMany);
        }
        return mine;
    }

    private List<InetAddress> ask(String host) {
        try {
            List<InetAddress> addresses = List.of(lookUp.all(host));
            if (addresses.isEmpty()) {
                throw new UnknownHostException(host + " has no address");
            }
            synchronized (lastGood) {
                lastGood.put(host, addresses);
            }
            return addresses;
        } catch (UnknownHostException unknown) {
            throw new CompletionException(unknown);
        }
    }

    private List<InetAddress> lastGood(String host) {
        synchronized (lastGood) {
            return lastGood.get(host);
        }
    }

    /** Fails the lookups in flight and rejects new ones. */
    @Override
    public void close() {
        threads.shutdownNow();
        inFlight.values().forEach(each -> each.completeExceptionally(new RejectedExecutionException("closed")));
    }
}
