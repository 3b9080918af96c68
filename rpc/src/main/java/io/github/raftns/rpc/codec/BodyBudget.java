package io.github.raftns.rpc.codec;

/** Limits the memory that decoding a body may take. */
@FunctionalInterface
public interface BodyBudget {
    /** A budget without a limit. */
    BodyBudget UNLIMITED = bytes -> true;

    /**
     * Reserves memory before it is used.
     *
     * @param bytes an estimate
     * @return false when the budget is used up; decoding then fails
     */
    boolean take(long bytes);
}
