package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.WriteMask;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Names the states that the console and {@code ns} show. A broker may have two, such as fenced and drained. */
public enum BrokerState {
    /** The broker is in the routes, and no other state applies. */
    LIVE,
    SUSPECT,
    FENCED,
    DRAINED,
    WIPED,
    /** A broker name that has a write mask but no registered broker. */
    ABSENT,
    /**
     * A live slave whose master is fenced or gone, or any replica of a failover group without a master. {@link #of}
     * cannot tell that from one broker.
     */
    NO_MASTER,
    /** A replica of a failover group that is not registered and sends no heartbeats. */
    DOWN,
    /** A replica of a failover group that runs, but is not registered. */
    STARTING;

    /** @param broker empty for a name that has only its mask */
    public static Set<BrokerState> of(Optional<BrokerRow> broker, Optional<WriteMask> mask) {
        Set<BrokerState> states = EnumSet.noneOf(BrokerState.class);
        if (broker.isEmpty()) {
            states.add(ABSENT);
        } else if (broker.get().getFenced()) {
            states.add(FENCED);
        } else if (!broker.get().getNotes().isEmpty()) {
            states.add(SUSPECT);
        }
        mask.ifPresent(found -> states.add(found.getDrained() ? DRAINED : WIPED));
        return states.isEmpty() ? EnumSet.of(LIVE) : states;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
