package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.metrics.Transition;

/** What a verdict is based on. */
enum EvictionCause {
    /** The lease ran out on the leader's clock and no node heard from the broker (L1 b). */
    EXPIRED(Transition.EXPIRED),
    /** No channel on any node, closed by the peers, and the address was silent through the grace (L1 c). */
    HUNG_UP(Transition.HUNG_UP),
    /** No channel on any node after a restart, no sign in this term, and the proven address refuses (L1 c). */
    REFUSED(Transition.REFUSED),
    /** Nothing answers on a path that answered before: a fence, no removal (design D12). */
    SILENT(Transition.FENCED);

    private final Transition transition;

    EvictionCause(Transition transition) {
        this.transition = transition;
    }

    Transition transition() {
        return transition;
    }

    /** Whether members are to dial the broker themselves before they testify. */
    boolean needsProbe() {
        return this != EXPIRED;
    }
}
