package io.github.raftns.namesrv.leadership;

import io.github.raftns.namesrv.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.List;
import java.util.Objects;

/**
 * Asks a member what it knows of some brokers, before the leader removes or fences them. For a while afterwards the
 * member has the leader confirm their renewals.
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

    /** @param dial whether the member must also probe the broker, at its address and on its channels */
    public record Suspect(BrokerKey broker, Epoch epoch, boolean dial) {
        public Suspect {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }
}
