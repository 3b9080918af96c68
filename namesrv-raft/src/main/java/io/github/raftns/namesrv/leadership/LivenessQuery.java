package io.github.raftns.namesrv.leadership;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.List;
import java.util.Objects;

/**
 * What the leader asks every member before it reaches a verdict (design D13). Whoever is asked knows from then on that
 * the verdicts are being considered.
 *
 * @param from the asking leader
 * @param term in which it leads
 * @param suspects unmodifiable
 */
public record LivenessQuery(NodeId from, Term term, List<Suspect> suspects) {
    public LivenessQuery {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(term, "term");
        suspects = List.copyOf(suspects);
    }

    /** @param dial whether the member is also to ask the broker itself, on the broker's own address */
    public record Suspect(BrokerKey broker, Epoch epoch, boolean dial) {
        public Suspect {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }
}
