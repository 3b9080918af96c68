package io.github.raftns.namesrv.replication;

/** Signals that the Raft group did not confirm a membership change. */
public final class MembershipNotChanged extends Exception {
    private static final long serialVersionUID = 1L;

    MembershipNotChanged(String why) {
        super(why);
    }
}
