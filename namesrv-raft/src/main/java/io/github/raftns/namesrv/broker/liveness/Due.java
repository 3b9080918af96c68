package io.github.raftns.namesrv.broker.liveness;

import java.time.Duration;

/** Says what the leader has to do about a broker. */
sealed interface Due {
    record Nothing() implements Due {}

    record Unfence() implements Due {}

    /** Self-preservation lets the expired lease run a second time. */
    record SecondLease() implements Due {}

    /** @param delay how long the proposal must still wait; zero or less if not at all */
    record Eviction(EvictionCause cause, LivenessState next, Duration delay) implements Due {}
}
