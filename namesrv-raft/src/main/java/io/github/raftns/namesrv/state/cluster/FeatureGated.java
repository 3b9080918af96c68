package io.github.raftns.namesrv.state.cluster;

/** Marks what one node writes for others to read: a command, or a message between nodes. */
public interface FeatureGated {
    /**
     * Returns the lowest feature level at which every member can read this value and gives it the same meaning. A field
     * that a later level adds raises the result only where it is set.
     */
    int requiredLevel();

    /** Returns the name of this value for the message of a refusal. */
    default String description() {
        return getClass().getSimpleName();
    }
}
