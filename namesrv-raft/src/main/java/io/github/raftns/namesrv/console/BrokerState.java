package io.github.raftns.namesrv.console;

import io.github.raftns.namesrv.http.RequestFailed;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.WriteMask;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Names the states that the console shows for a broker. A broker may have two, such as fenced and drained. */
enum BrokerState {
    /** In the routes, and none of the others applies. */
    LIVE,
    SUSPECT,
    FENCED,
    DRAINED,
    WIPED,
    /** A broker name that has a write mask but no registered broker. */
    ABSENT;

    /** @param broker empty for a name that has only its mask */
    static Set<BrokerState> of(Optional<BrokerRow> broker, Optional<WriteMask> mask) {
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

    /** Reads names that are separated by commas. No name means all states. */
    static Set<BrokerState> parse(String names) {
        if (names.isEmpty()) {
            return EnumSet.allOf(BrokerState.class);
        }
        Set<BrokerState> states = EnumSet.noneOf(BrokerState.class);
        for (String name : names.split(",", -1)) {
            states.add(Arrays.stream(values())
                    .filter(state -> state.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> RequestFailed.badRequest("state must be among " + Arrays.toString(values())
                            + ", not \"" + Printable.excerpt(name) + "\"")));
        }
        return states;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
