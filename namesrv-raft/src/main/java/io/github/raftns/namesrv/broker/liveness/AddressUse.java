package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.Epoch;
import java.util.Optional;

/**
 * Says whether other brokers have registered a broker's address. A later registration suggests that this broker has
 * died, so it must show that it is alive, even if the other one leaves again.
 *
 * <p>To show that, it has 2 s if no member has a channel of it, and 5 s if one has or does not reply. If no member has
 * heard from it since starting, it has 40 s, because a stock broker reconnects only when it next registers.
 *
 * @param shared whether another broker has the address now
 * @param latest the latest registration epoch at the address, which was first seen at {@code latestNanos}
 * @param taken whether another broker registered it by {@code takenNanos}, with no sign of life from this one since
 */
record AddressUse(boolean shared, Epoch latest, long latestNanos, boolean taken, long takenNanos) {
    static AddressUse onlyBy(Epoch epoch) {
        return new AddressUse(false, epoch, 0, false, 0);
    }

    /** @param newest the latest epoch at the address now; empty if no other broker has it */
    AddressUse sharedWith(Optional<Epoch> newest, long nowNanos) {
        return newest.isPresent() && newest.get().compareTo(latest) > 0
                ? new AddressUse(true, newest.get(), nowNanos, true, taken ? takenNanos : nowNanos)
                : new AddressUse(newest.isPresent(), latest, latestNanos, taken, takenNanos);
    }

    AddressUse aliveAfter(long nanos) {
        return taken && nanos > latestNanos ? new AddressUse(shared, latest, latestNanos, false, 0) : this;
    }

    AddressUse postponed(long nanos) {
        return new AddressUse(shared, latest, latestNanos, taken, takenNanos + nanos);
    }

    /** Whether an answer at the address may come from another process, and so does not count. */
    boolean isInDoubt(FailedProbes probes) {
        return shared || taken || probes.listener() == FailedProbes.Listener.NEW;
    }
}
