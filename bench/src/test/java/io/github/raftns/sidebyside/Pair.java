package io.github.raftns.sidebyside;

/** The two replies to one request. */
record Pair(Answer stock, Answer ours) {
    /** Nothing is left of the difference. */
    Pair settled() {
        return new Pair(ours, ours);
    }
}
