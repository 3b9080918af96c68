package io.github.raftns.namesrv.broker.probe;

import io.github.raftns.rpc.model.BrokerAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Probes whether a broker answers at its listening address. Any thread; never blocks. */
public interface Prober {
    /**
     * Asks once.
     *
     * @param timeout for connecting and answering together
     * @return never completes exceptionally
     */
    CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout);

    /** Probes on a new connection, and closes it. Only a prober that caches connections needs to override this. */
    default CompletionStage<ProbeResult> askOnNewConnection(BrokerAddress address, Duration timeout) {
        return ask(address, timeout);
    }

    /** Closes the connections to all other addresses. */
    void keepOnly(Set<BrokerAddress> addresses);
}
