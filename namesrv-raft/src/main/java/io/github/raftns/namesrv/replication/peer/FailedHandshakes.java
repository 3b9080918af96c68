package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Remembers the peers that accept this node's connections but then fail its TLS handshakes, and why. Thread-safe. */
final class FailedHandshakes {
    /** A node dials a peer that it needs far more often than this. */
    private static final Duration KEPT_FOR = Duration.ofSeconds(10);

    /** A peer that is stopping closes a connection without a reply too, but only once or twice. */
    private static final int CLOSES_WITHOUT_TLS = 5;

    /** @param certificateProblem empty if the peer has closed the connection without a reply */
    private record Failure(Optional<String> certificateProblem, int count, long nanos) {}

    private final Map<InetSocketAddress, Failure> failures = new ConcurrentHashMap<>();
    private final MonotonicClock clock;
    private final Predicate<InetSocketAddress> isDialledPlain;

    /** @param isDialledPlain no handshake with such a peer is tried, so its last failure is kept */
    FailedHandshakes(MonotonicClock clock, Predicate<InetSocketAddress> isDialledPlain) {
        this.clock = clock;
        this.isDialledPlain = isDialledPlain;
    }

    void add(InetSocketAddress peer, Optional<String> certificateProblem) {
        long now = clock.nanoTime();
        failures.merge(
                peer,
                new Failure(certificateProblem, 1, now),
                (former, next) -> new Failure(certificateProblem, former.count() + 1, now));
    }

    /** Forgets a peer that has answered over TLS, or that does not listen. */
    void remove(InetSocketAddress peer) {
        failures.remove(peer);
    }

    boolean isEmpty() {
        forgetOld();
        return failures.isEmpty();
    }

    List<String> overCertificates() {
        return lines(failure -> failure.certificateProblem().map(problem -> "fails the TLS handshake: " + problem));
    }

    List<String> withoutTls() {
        return lines(failure -> failure.certificateProblem().isEmpty() && failure.count() >= CLOSES_WITHOUT_TLS
                ? Optional.of("speaks no TLS, so it runs 0.7.0 or has no cluster key, and this node accepts no plain"
                        + " peer. If this node has lost its data during an upgrade, let it heal under 0.7.0 first")
                : Optional.empty());
    }

    private void forgetOld() {
        long now = clock.nanoTime();
        failures.entrySet()
                .removeIf(entry ->
                        now - entry.getValue().nanos() > KEPT_FOR.toNanos() && !isDialledPlain.test(entry.getKey()));
    }

    private List<String> lines(Function<Failure, Optional<String>> text) {
        forgetOld();
        return failures.entrySet().stream()
                .flatMap(entry -> text.apply(entry.getValue()).stream()
                        .map(problem -> "the node at "
                                + new HostPort(
                                        entry.getKey().getHostString(),
                                        entry.getKey().getPort()) + " " + problem))
                .sorted()
                .toList();
    }
}
