package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Probes the addresses of replicas. A failure to connect shows a death only where this node has had an answer before, since a
 * firewall refuses too. Failover thread only.
 */
final class AddressProbes {
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** One slow reply does not make a broker silent. */
    private static final Duration ANSWER_COUNTS_FOR = Duration.ofSeconds(3);

    private static final int PROOFS_IN_FLIGHT_MAX = 256;

    private final FailoverService.Ports ports;
    private final Map<BrokerAddress, Long> answeredNanos = new HashMap<>();
    private final List<BrokerAddress> inFlight = new ArrayList<>();

    AddressProbes(FailoverService.Ports ports) {
        this.ports = ports;
    }

    void prove(BrokerAddress address) {
        if (!answeredNanos.containsKey(address) && inFlight.size() < PROOFS_IN_FLIGHT_MAX) {
            probe(address);
        }
    }

    CompletionStage<MasterFailure.Probe> probe(BrokerAddress address) {
        long askedNanos = ports.clock().nanoTime();
        inFlight.add(address);
        return ports.prober()
                .ask(address, TIMEOUT)
                .thenApplyAsync(
                        result -> {
                            inFlight.remove(address);
                            ports.prober().keepOnly(new HashSet<>(inFlight));
                            if (result.isAnswer()) {
                                answeredNanos.put(address, askedNanos);
                            }
                            Long answered = answeredNanos.get(address);
                            boolean lagged = ports.lag().wasBehindSince(askedNanos);
                            // A container's address vanishes with it, and a proxy without its broker closes at once.
                            boolean gone =
                                    result == ProbeResult.REFUSED || (result == ProbeResult.UNREACHABLE && !lagged);
                            if (gone && answered != null) {
                                return MasterFailure.Probe.GONE;
                            }
                            boolean answers = answered != null && askedNanos - answered < ANSWER_COUNTS_FOR.toNanos();
                            // If this node lagged, the answer may be waiting unread.
                            return answers || lagged ? MasterFailure.Probe.ANSWERS : MasterFailure.Probe.SILENT;
                        },
                        ports::execute);
    }

    void keepOnly(Set<BrokerAddress> addresses) {
        answeredNanos.keySet().retainAll(addresses);
    }
}
