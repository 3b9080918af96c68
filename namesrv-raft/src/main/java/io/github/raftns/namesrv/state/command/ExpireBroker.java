package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/**
 * Removes a broker whose lease has run out on the leader.
 *
 * @param epoch the registration that the decision is about
 * @param term the term in which the leader decided it; the machine refuses it in an entry of another term
 * @param expectedVersion the data version that the broker had registered last when the leader decided; a broker that
 *     has registered since is alive and is spared. Null matches any version
 */
public record ExpireBroker(BrokerKey broker, Epoch epoch, Term term, DataVersion expectedVersion) implements Command {
    public ExpireBroker {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(term, "term");
    }

    /** Creates a command that applies whatever the broker's data version is. */
    public ExpireBroker(BrokerKey broker, Epoch epoch, Term term) {
        this(broker, epoch, term, null);
    }
}
