package io.github.raftns.namesrv.replication.leadership;

/** Signals that a read cannot get the freshness it asked for: there is no leader, no majority, or too little time. */
public final class ReadNotPossible extends Exception {
    private static final long serialVersionUID = 1L;

    public ReadNotPossible(String why) {
        super(why);
    }
}
