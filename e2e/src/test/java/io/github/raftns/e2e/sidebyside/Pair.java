package io.github.raftns.e2e.sidebyside;

/** Holds the reply of a stock server and the reply of raftns to one request. */
record Pair(Answer stock, Answer ours) {
    /** Nothing is left of the difference. */
    Pair settled() {
        return new Pair(ours, ours);
    }
}
