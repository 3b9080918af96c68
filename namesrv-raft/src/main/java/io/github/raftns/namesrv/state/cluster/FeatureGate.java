package io.github.raftns.namesrv.state.cluster;

import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Decides whether the cluster's feature level allows a command or a message. Every proposal and every message of a
 * replica passes it, so that a member of an older release is never given what it cannot read. Thread-safe.
 */
public final class FeatureGate {
    private final IntSupplier clusterLevel;

    /** @param clusterLevel the level that this node has applied. It never falls, so a late value is safe */
    public FeatureGate(IntSupplier clusterLevel) {
        this.clusterLevel = clusterLevel;
    }

    /** Returns why the value must not be written or sent yet, or nothing if it may. */
    public Optional<String> whyRefused(FeatureGated value) {
        int level = clusterLevel.getAsInt();
        if (value.requiredLevel() <= level) {
            return Optional.empty();
        }
        return Optional.of(value.getClass().getSimpleName() + " needs feature level " + value.requiredLevel()
                + ", but the cluster runs at level " + level + "; upgrade all members and run \"ns upgrade finalize\"");
    }
}
