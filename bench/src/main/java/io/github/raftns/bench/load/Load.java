package io.github.raftns.bench.load;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.transport.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Holds connections to servers, on which runs follow one another. A run ends when all its answers are there, so what the
 * server spends between begin and end of the call belongs to that run. One caller at a time; all sending and measuring
 * is done by one event loop, whose share of the machine is the same for every server.
 */
public final class Load implements AutoCloseable {
    /** Longer than any server takes for the answers that are outstanding at the end. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);

    /** For which {@link #openUntil} waits for outstanding answers. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** Of what ends by itself; an opaque can encode 19 minutes. */
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final EventLoops loops;
    private final EventLoop loop;
    private final List<LoadConnection> connections = new ArrayList<>();

    private Load(EventLoops loops) {
        this.loops = loops;
        this.loop = loops.workers().next();
    }

    /** @throws IllegalStateException when the server takes no connection */
    public static Load connect(HostPort server, int connections) throws InterruptedException {
        return connect(List.of(server), connections);
    }

    /** Opens so many connections to each server: the first to all servers, then the second, and so on. */
    public static Load connect(List<HostPort> servers, int connections) throws InterruptedException {
        return connect(servers, connections, Optional.empty());
    }

    /** Does the same with TLS, if there is any. */
    public static Load connect(List<HostPort> servers, int connections, Optional<ClientTls> tls)
            throws InterruptedException {
        Load load = new Load(EventLoops.start("load", 1));
        boolean connected = false;
        try {
            for (int i = 0; i < connections; i++) {
                for (HostPort server : servers) {
                    load.add(server, tls);
                }
            }
            connected = true;
            return load;
        } finally {
            if (!connected) {
                load.close();
            }
        }
    }

    private void add(HostPort server, Optional<ClientTls> tls) throws InterruptedException {
        LoadConnection connection = new LoadConnection(new Bootstrap()
                .group(loop)
                .channel(loops.clientChannel())
                .option(ChannelOption.ALLOCATOR, EventLoops.ALLOCATOR)
                .option(ChannelOption.TCP_NODELAY, true)
                .remoteAddress(server.host(), server.port()));
        ChannelFuture connected = connection.connect().await();
        if (!connected.isSuccess()) {
            throw new IllegalStateException("no connection to " + server);
        }
        Channel channel = connected.channel();
        tls.ifPresent(loaded ->
                channel.pipeline().addFirst(loaded.newHandler(channel.alloc(), server.host(), server.port())));
        connections.add(connection);
    }

    /**
     * Each connection has so many requests in flight, and sends another for each answer.
     *
     * @param sources one for each connection
     */
    public LoadResult closed(List<RequestSource> sources, int pipelined, Duration time) throws InterruptedException {
        return run(new ClosedLoop(loop, connections, sources, pipelined, time));
    }

    /** Requests are due at even distances, whatever the server does, and go to the connections in turn. */
    public LoadResult open(List<RequestSource> sources, double perSecond, Duration time) throws InterruptedException {
        return run(new OpenLoop(loop, connections, sources, perSecond, time));
    }

    /** The same as {@link #open} for as long as something else takes; {@code end} may be completed by any thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // whatever the end, it is one
    public LoadResult openUntil(CompletableFuture<?> end, List<RequestSource> sources, double perSecond)
            throws InterruptedException {
        OpenLoop run = new OpenLoop(loop, connections, sources, perSecond, LONGEST);
        end.whenComplete((done, fault) -> {
            run.later(0, run::end);
            run.later(GRACE.toNanos(), run::complete);
        });
        return run(run);
    }

    /**
     * Each connection sends one request, and again when it is refused. Returns when all are accepted; the latency of all
     * answers counts from the begin.
     *
     * @param retry period at which one that is refused comes again, counted from the begin
     */
    public LoadResult untilAccepted(List<RequestSource> sources, Duration retry) throws InterruptedException {
        return run(new UntilAccepted(loop, connections, sources, retry, LONGEST));
    }

    /**
     * Each connection registers as a broker does, until all are accepted or the time is up. Returns when the repeats
     * that were sent until then are answered or have timed out.
     *
     * @param over is completed as soon as all are accepted or the time is up
     */
    public FloodResult flood(List<RequestSource> sources, FloodTiming timing, CompletableFuture<Void> over)
            throws InterruptedException {
        FloodRun run = new FloodRun(loop, connections, sources, timing, over);
        try {
            run(run);
            return run.outcome();
        } finally {
            over.complete(null); // also after a failure, for those who wait for it
        }
    }

    private LoadResult run(LoadRun run) throws InterruptedException {
        CompletableFuture<LoadResult> result = run.result();
        run.later(0, run::start);
        try {
            return result.get(run.time().plus(ANSWER_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            throw new IllegalStateException("the load run failed", failure.getCause());
        } catch (TimeoutException silent) {
            throw new IllegalStateException("answers are missing " + ANSWER_TIMEOUT + " after the end", silent);
        }
    }

    @Override
    public void close() {
        loops.close();
    }
}
