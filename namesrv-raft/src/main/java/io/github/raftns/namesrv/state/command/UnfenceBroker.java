package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/**
 * Lifts the fence of a broker that is alive again, so that replies show it as it has registered. The outcome's count is
 * 1, or 0 if the broker was not fenced and nothing changed.
 *
 * @param epoch the registration that the decision is about
 * @param term the term in which the leader decided it; the machine refuses it in an entry of another term
 */
public record UnfenceBroker(BrokerKey broker, Epoch epoch, Term term) implements Command {
    public UnfenceBroker {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(term, "term");
    }
}
