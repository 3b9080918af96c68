package io.github.raftns.bench.scenario;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Keeps brokers registered with a server as long as this is open. Stock forgets one whose connection ends, and ends
 * connections on which nothing is sent for two minutes, so each broker sends a request every half minute, by a thread
 * of its own.
 */
public final class LiveBrokers implements AutoCloseable {
    /** How long a broker waits before it repeats a refused registration. */
    static final Duration AFTER_REFUSAL = Duration.ofSeconds(1);

    private static final long BEAT_SECONDS = 30;

    private final Load connections;
    private final List<BrokerTable> brokers;
    private final int servers;
    private final ScheduledExecutorService beats =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("live-brokers", true));
    private Future<?> beating;

    private LiveBrokers(Load connections, List<BrokerTable> brokers, int servers) {
        this.servers = servers;
        this.connections = connections;
        this.brokers = brokers;
    }

    /** Registers them all at this address, and waits for it. */
    public static LiveBrokers register(HostPort server, List<BrokerTable> brokers) throws InterruptedException {
        return register(List.of(server), brokers);
    }

    /** Registers each with every server, and waits for it. */
    static LiveBrokers register(List<HostPort> servers, List<BrokerTable> brokers) throws InterruptedException {
        return register(servers, brokers, BrokerTable::versionQuery);
    }

    /** @param repeated what each broker sends every half minute */
    static LiveBrokers register(
            List<HostPort> servers, List<BrokerTable> brokers, Function<BrokerTable, OutgoingRequest> repeated)
            throws InterruptedException {
        LiveBrokers live = new LiveBrokers(Load.connect(servers, brokers.size()), brokers, servers.size());
        boolean registered = false;
        try {
            live.say(BrokerTable::registration);
            live.beat(repeated);
            registered = true;
            return live;
        } finally {
            if (!registered) {
                live.close();
            }
        }
    }

    /** @throws IllegalStateException if a request has failed, after which the brokers send no more */
    void requireAlive() throws InterruptedException {
        if (beating.isDone()) {
            try {
                beating.get();
            } catch (ExecutionException failure) {
                throw new IllegalStateException("the brokers could not keep their leases", failure.getCause());
            }
        }
    }

    private void beat(Function<BrokerTable, OutgoingRequest> request) {
        beating = beats.scheduleWithFixedDelay(
                () -> {
                    try {
                        say(request);
                    } catch (InterruptedException closing) {
                        Thread.currentThread().interrupt();
                    }
                },
                BEAT_SECONDS,
                BEAT_SECONDS,
                TimeUnit.SECONDS);
    }

    private void say(Function<BrokerTable, OutgoingRequest> request) throws InterruptedException {
        List<RequestSource> sources = brokers.stream()
                .flatMap(broker -> Frames.of(request.apply(broker)).sources(servers).stream())
                .toList();
        connections.untilAccepted(sources, AFTER_REFUSAL);
    }

    @Override
    public void close() {
        beats.shutdownNow();
        connections.close();
    }
}
