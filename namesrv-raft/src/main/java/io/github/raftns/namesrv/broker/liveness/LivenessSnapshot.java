package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Holds what the leader knew of one registration at its last tick, for operators. One is made for every broker at each
 * tick, so the text is built only on request. Immutable.
 *
 * @param deadlineNanos when its lease runs out, on this node's clock
 * @param eviction the cause of the eviction in flight
 */
record LivenessSnapshot(Epoch epoch, long deadlineNanos, BrokerFacts facts, Optional<EvictionCause> eviction) {
    /** What is wrong with the broker; empty if nothing. This text is a value in the JSON of {@code ns brokers}. */
    String notes() {
        List<String> notes = new ArrayList<>();
        eviction.ifPresent(cause -> notes.add("verdict " + cause.name().toLowerCase(Locale.ROOT)));
        if (facts.connection() == BrokerFacts.Connection.CLOSED) {
            notes.add("channel closed");
        } else if (facts.hasClosed()) {
            notes.add("channel closed, although its address answers");
        }
        if (facts.address().taken()) {
            notes.add("address taken by another broker");
        }
        if (facts.probes().count() > 0) {
            notes.add((facts.probes().refusing() ? "refuses, " : "silent, ")
                    + facts.probes().count() + " probes");
        }
        if (!facts.silence().confirmed()) {
            notes.add("unconfirmed");
        }
        if (facts.lease().spared()) {
            notes.add("spared by the guard");
        }
        return String.join("; ", notes);
    }
}
