package io.github.raftns.namesrv.replication.apply;

import com.alipay.sofa.jraft.entity.PeerId;
import io.github.raftns.namesrv.replication.config.PeerAddresses;
import io.github.raftns.namesrv.replication.config.PeerIds;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.rpc.model.Term;
import java.util.Optional;

/**
 * Publishes JRaft's leader changes to the {@link LeadershipWatch}, in order. The apply thread reports the changes, and
 * any thread may {@link #refresh} them.
 */
public final class LeadershipEvents {
    private final LeadershipWatch watch;
    private final PeerAddresses addresses;
    private final Member self;
    private Term term = Term.NONE;
    private boolean leading;
    private boolean learner;
    private boolean leaderSilent;
    private Optional<Peer> followed = Optional.empty();

    public LeadershipEvents(LeadershipWatch watch, PeerAddresses addresses, Member self) {
        this.watch = watch;
        this.addresses = addresses;
        this.self = self;
    }

    synchronized void leading(Term now) {
        change(now, true, Optional.empty());
    }

    synchronized void following(PeerId leader, Term now) {
        leaderSilent = false;
        change(now, false, Optional.of(PeerIds.peerOf(leader.getEndpoint())));
    }

    synchronized void lost() {
        change(term, false, Optional.empty());
    }

    /** Publishes again, because the leader's address or this node's role may have changed. */
    public synchronized void refresh(boolean isLearner) {
        learner = isLearner;
        change(term, leading, followed);
    }

    /** Makes a learner forget a silent leader. A voter's election timer does that, but JRaft gives a learner none. */
    public synchronized void leaderSilent(boolean silent) {
        if (leaderSilent != silent) {
            leaderSilent = silent;
            change(term, leading, followed);
        }
    }

    /** A leader whose address is not known yet counts as no leader, since nothing can be sent to it. */
    private void change(Term now, boolean leads, Optional<Peer> leader) {
        term = now;
        leading = leads;
        followed = leader;
        Leadership.RaftRole otherwise = learner ? Leadership.RaftRole.LEARNER : Leadership.RaftRole.FOLLOWER;
        watch.publish(
                leads
                        ? new Leadership(Leadership.RaftRole.LEADER, term, Optional.of(self))
                        : new Leadership(
                                otherwise,
                                term,
                                leader.filter(known -> !(learner && leaderSilent))
                                        .flatMap(addresses::of)));
    }
}
