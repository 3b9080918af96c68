package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/**
 * Fences a hung broker: it stays registered, and the sends of unordered topics move until it is alive again. If the
 * broker is fenced already, the first fence keeps its time and cause. The outcome's count is 1 if the fence is new, and
 * 0 otherwise.
 *
 * @param epoch the registration that the decision is about
 * @param term the term in which the leader decided it; the machine refuses it in an entry of another term
 * @param leaderTimeMillis wall clock of the leader, for display only
 * @param expectedVersion the data version that the broker had registered last when the leader decided; a broker that
 *     has registered since is alive and is spared. Null matches any version
 */
public record FenceBroker(
        BrokerKey broker, Epoch epoch, Term term, FenceCause cause, long leaderTimeMillis, DataVersion expectedVersion)
        implements Command {
    public FenceBroker {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(term, "term");
        Objects.requireNonNull(cause, "cause");
    }

    /** Creates a command that applies whatever the broker's data version is. */
    public FenceBroker(BrokerKey broker, Epoch epoch, Term term, FenceCause cause, long leaderTimeMillis) {
        this(broker, epoch, term, cause, leaderTimeMillis, null);
    }
}
