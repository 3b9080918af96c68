package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Probes the addresses of replicas, and says what the result means for an election. A failure to connect shows a death
 * only at a proven address. Failover thread only.
 */
final class AddressProbes {
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /**
     * How long a broker counts as answering after its last answer, so that one slow reply does not make it silent.
     * Answers to the probes of liveness do not count, because they may precede the fault.
     */
    private static final Duration ANSWER_COUNTS_FOR = Duration.ofSeconds(3);

    private static final int PROOFS_IN_FLIGHT_MAX = 256;

    private final FailoverService.Ports ports;
    private final Map<BrokerAddress, Long> answeredNanos = new HashMap<>();
    private int inFlight;

    AddressProbes(FailoverService.Ports ports) {
        this.ports = ports;
    }

    void prove(BrokerAddress address) {
        if (!ports.proven().hasAnsweredSinceStart(address) && inFlight < PROOFS_IN_FLIGHT_MAX) {
            probe(address);
        }
    }

    CompletionStage<MasterFailure.Probe> probe(BrokerAddress address) {
        long askedNanos = ports.clock().nanoTime();
        inFlight++;
        return ports.prober()
                .askOnNewConnection(address, TIMEOUT)
                .thenApplyAsync(result -> ended(address, result, askedNanos), ports::execute);
    }

    private MasterFailure.Probe ended(BrokerAddress address, ProbeResult result, long askedNanos) {
        inFlight--;
        if (result.isAnswer()) {
            ports.proven().answered(address);
            answeredNanos.put(address, askedNanos);
        }
        if (result == ProbeResult.REFUSED && ports.proven().hasEverAnswered(address)) {
            return ports.proven().hasAnsweredSinceStart(address)
                    ? MasterFailure.Probe.REFUSED
                    : MasterFailure.Probe.REFUSED_BUT_ANSWERED_BEFORE_RESTART;
        }
        // This suggests a death: a container's address vanishes with it, and a proxy without its broker closes at once.
        if (result == ProbeResult.UNREACHABLE && ports.proven().hasAnsweredSinceStart(address)) {
            return MasterFailure.Probe.UNREACHABLE;
        }
        Long answered = answeredNanos.get(address);
        boolean answers = answered != null && askedNanos - answered < ANSWER_COUNTS_FOR.toNanos();
        // If this node lagged, the answer may be waiting unread.
        return answers || ports.lag().wasBehindSince(askedNanos)
                ? MasterFailure.Probe.ANSWERS
                : MasterFailure.Probe.SILENT;
    }

    void keepOnly(Set<BrokerAddress> addresses) {
        answeredNanos.keySet().retainAll(addresses);
        ports.proven().keepReplicas(addresses);
    }
}
