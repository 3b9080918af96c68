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
 * Resolves host names to all their addresses, on threads of its own: the platform's look-up blocks, for seconds when
 * DNS is ill, and must not hold an event loop. Address text is taken as it is. What a name meant last is kept, and
 * holds while DNS fails or hangs. Any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public final class HostResolver implements AutoCloseable {
    private static final int THREADS = 4;
    /** Names whose last answer is kept; the one not asked for longest goes first. */
    private static final int KEPT_MAX = 256;

    /** Port: asks whoever knows host names, the platform as a rule. May block, fail in any way, and change its mind. */
    @FunctionalInterface
    public interface LookUp {
        InetAddress[] all(String host) throws UnknownHostException;
    }

    private final Timers timers;
    private final LookUp lookUp;
    private final ThreadPoolExecutor threads;
    /** Look-ups that have not ended: whoever asks for the same name meanwhile waits for the same one. */
    private final Map<String, CompletableFuture<List<InetAddress>>> inFlight = new ConcurrentHashMap<>();
    /** Guarded by itself. */
    private final Map<String, List<InetAddress>> lastGood = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, List<InetAddress>> eldest) {
            return size() > KEPT_MAX;
        }
    };

    /** @param waitingMax names waiting for a thread; one more fails at once */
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
     * Looks the name up anew (within what the platform caches); returns at once.
     *
     * @param timeout after which the last good answer is taken instead, if there is one
     * @return at least one address; fails with {@link UnknownHostException} or {@link RejectedExecutionException} where no
     *     look-up of this name ever succeeded. May never complete when DNS hangs: the caller has a deadline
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

    /** Its taker may complete it, and hears of a fault as it was: a copy would wrap it. */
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
            // whatever is thrown there ends the look-up: one that never ended would be waited for ever after
            CompletableFuture.supplyAsync(() -> ask(host), threads).whenComplete((addresses, fault) -> {
                inFlight.remove(host, mine); // first: whoever asks again when this one ends gets another one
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

    /** What is being looked up fails, and so does all that is asked for later. */
    @Override
    public void close() {
        threads.shutdownNow();
        inFlight.values().forEach(each -> each.completeExceptionally(new RejectedExecutionException("closed")));
    }
}
