package io.github.raftns.namesrv.replication.apply;

import com.alipay.sofa.jraft.entity.PeerId;
import io.github.raftns.namesrv.cluster.Member;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.config.Peers;
import io.github.raftns.rpc.model.Term;
import java.util.Optional;

/**
 * Publishes JRaft's leader changes to the {@link LeadershipWatch}. Only the apply thread calls it, so the changes are
 * published in order.
 */
public final class LeadershipEvents {
    private final LeadershipWatch watch;
    private final Peers peers;
    private final Member self;
    private Term term = Term.NONE;

    public LeadershipEvents(LeadershipWatch watch, Peers peers, Member self) {
        this.watch = watch;
        this.peers = peers;
        this.self = self;
    }

    void leading(Term now) {
        term = now;
        watch.publish(new Leadership(Leadership.Role.LEADER, term, Optional.of(self)));
    }

    /** A leader that is not in the configuration counts as no leader, since nothing can be sent to it. */
    void following(PeerId leader, Term now) {
        term = now;
        watch.publish(new Leadership(Leadership.Role.FOLLOWER, term, peers.memberOf(leader)));
    }

    void lost() {
        watch.publish(new Leadership(Leadership.Role.FOLLOWER, term, Optional.empty()));
    }
}
