package io.github.raftns.namesrv.command;

import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import java.util.Objects;

/**
 * Removes a broker that sent {@code UNREGISTER_BROKER} (code 104), unless it has registered with a new epoch since.
 *
 * @param broker as it identified itself; the member is found by name and address, as in stock (its id is not compared)
 * @param epoch the registration to remove
 */
public record UnregisterBroker(BrokerIdentity broker, Epoch epoch) implements Command {
    public UnregisterBroker {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
    }

    @Override
    public <R> R accept(CommandHandler<R> handler) {
        return handler.on(this);
    }
}
