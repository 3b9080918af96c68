package io.github.raftns.namesrv.simulation.pairs;

/**
 * Lists why acknowledged messages are lost where the nodes had heard of no danger. No controller can prevent these
 * losses without stopping groups that lose nothing. If several causes apply to a case, it counts for the first.
 */
enum LossCause {
    /** A master lost the end of its log and returned, and its running slave cut its own log to match. */
    SLAVE_MATCHED_SHORTER_LOG(135),
    /**
     * A master that was cut off went on acknowledging. No slave showed that, because the master was idle or alone, or
     * its port refused before a slave's next heartbeats.
     */
    MASTER_WORKED_UNSEEN(93),
    /**
     * The winner lacked messages of the master's last two heartbeats, or of a time in which the nodes did not hear the
     * master, or that they have forgotten in a restart.
     */
    NOT_KNOWN_TO_BE_CONFIRMED(35),
    /** A hung master resumed after it was replaced, and acknowledged before it learned of that. */
    REPLACED_MASTER_RESUMED(6);

    /** The number of cases of {@link PairSimulationE2E} that have it, on average. */
    final int cases;

    LossCause(int cases) {
        this.cases = cases;
    }
}
