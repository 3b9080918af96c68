package io.github.raftns.namesrv.simulation;

/** Reports that an invariant was broken. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Violation(String promise, String what) {
        super(promise + ": " + what);
    }
}
