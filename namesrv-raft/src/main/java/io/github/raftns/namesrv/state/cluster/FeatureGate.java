package io.github.raftns.namesrv.state.cluster;

import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Decides whether the cluster's feature level allows a command or a message, so that a member of an older release is
 * never given what it cannot read. JRaft's own messages and forwarded cluster commands do not pass it. Thread-safe.
 */
public final class FeatureGate {
    /** The gate for the calls by which a node learns the cluster's level. Every release must be able to read them. */
    public static final FeatureGate FIRST_LEVEL = new FeatureGate(() -> Membership.FIRST_FEATURE_LEVEL);

    private final IntSupplier clusterLevel;

    /** @param clusterLevel the level that this node has applied. It never falls, so an outdated value is safe */
    public FeatureGate(IntSupplier clusterLevel) {
        this.clusterLevel = clusterLevel;
    }

    /** Returns why the value must not be written or sent yet, or nothing if it may. */
    public Optional<String> whyRefused(FeatureGated value) {
        int level = clusterLevel.getAsInt();
        if (value.requiredLevel() <= level) {
            return Optional.empty();
        }
        return Optional.of(value.description() + " needs feature level " + value.requiredLevel()
                + ", but the cluster runs at level " + level + "; upgrade all members and run \"ns upgrade finalize\"");
    }

    /**
     * Returns the value if the level allows it. This is for messages where a refusal can only mean a bug.
     *
     * @throws IllegalStateException if the level does not allow it
     */
    public <T extends FeatureGated> T require(T value) {
        whyRefused(value).ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        return value;
    }
}
