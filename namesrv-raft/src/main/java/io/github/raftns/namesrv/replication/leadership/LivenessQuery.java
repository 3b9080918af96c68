package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.List;
import java.util.Objects;

/**
 * Asks a member what it knows of some brokers. The leader asks before it evicts a broker or treats it as a new process.
 * After a query for an eviction, the member has the leader confirm that broker's renewals for a while.
 *
 * @param from the leader
 * @param term the leader's term
 * @param suspects unmodifiable
 */
public record LivenessQuery(NodeId from, Term term, List<Suspect> suspects) {
    public LivenessQuery {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(term, "term");
        suspects = List.copyOf(suspects);
    }

    /**
     * @param dial whether the member must also probe the broker, at its address and on its channels
     * @param formerProcessAt the broker's address if another process may listen there by now, otherwise null. The
     *     member then probes only connections that the broker has opened: the channels of the epoch or, for
     *     {@link Epoch#NONE}, all on which it has registered with this address
     */
    public record Suspect(BrokerKey broker, Epoch epoch, boolean dial, BrokerAddress formerProcessAt) {
        public Suspect {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }

        /** A broker that is about to be evicted. */
        public Suspect(BrokerKey broker, Epoch epoch, boolean dial) {
            this(broker, epoch, dial, null);
        }

        /** A broker that may have restarted. */
        public static Suspect formerProcessOf(BrokerIdentity broker) {
            return new Suspect(broker.key(), Epoch.NONE, false, broker.address());
        }
    }
}
