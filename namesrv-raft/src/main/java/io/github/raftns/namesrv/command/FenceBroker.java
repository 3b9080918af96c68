package io.github.raftns.namesrv.command;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;

/**
 * The verdict that a broker hangs: it stays registered, and no answer shows it until it is heard again (design D12).
 * Of a broker that is fenced already nothing changes: the first fence keeps its time and cause. Counts 1 when the fence
 * is new, 0 otherwise.
 *
 * @param epoch the registration that was judged
 * @param term the leadership in which it was judged; the machine refuses it in an entry of another term (design D3)
 * @param leaderTimeMillis wall clock of the leader, for people
 * @param expectedVersion the data version that the broker had registered last when it was judged: one that has registered since
 *     lives. Null: any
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

    /** Whatever the broker has registered in that epoch. */
    public FenceBroker(BrokerKey broker, Epoch epoch, Term term, FenceCause cause, long leaderTimeMillis) {
        this(broker, epoch, term, cause, leaderTimeMillis, null);
    }

    @Override
    public <R> R accept(CommandHandler<R> handler) {
        return handler.on(this);
    }
}
