package io.github.raftns.namesrv.replication;

/** Says that a change of Raft's configuration did not finish on this leader. The next leader may still finish it. */
public final class ConfigurationNotChanged extends Exception {
    private static final long serialVersionUID = 1L;

    ConfigurationNotChanged(String why) {
        super(why);
    }
}
