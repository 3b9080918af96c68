package io.github.raftns.namesrv.state.request;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Registration;
import java.util.Objects;

/**
 * Represents a request to the leader, before it is validated. A request may be forwarded once. Most
 * requests hold a command that is proposed as it is; a registration is first reduced to a difference.
 */
public sealed interface LeaderRequest
        permits LeaderRequest.Register,
                LeaderRequest.Update,
                LeaderRequest.Offer,
                LeaderRequest.Confirm,
                LeaderRequest.Direct {
    /**
     * A registration, which the leader turns into at most one {@link RegisterBroker} command.
     *
     * @param base null for a registration as the broker sent it. Otherwise the topics that are unchanged from the state
     *     at this base are omitted. If the leader's state differs, it refuses with {@link Refusal#BASE_MOVED}, and the
     *     full table must be sent
     */
    record Register(Registration registration, Base base, Arrival arrival) implements LeaderRequest {
        public Register {
            Objects.requireNonNull(registration, "registration");
            Objects.requireNonNull(arrival, "arrival");
        }

        public Register(Registration registration, Base base) {
            this(registration, base, Arrival.USUAL);
        }

        /** Creates a request with the registration as its broker sent it. */
        public Register(Registration registration) {
            this(registration, null);
        }
    }

    /**
     * An incremental change of a registration: a part of the broker's table, under a new data version. It is
     * {@code Refused} if that registration is gone, since a part cannot create a new one.
     *
     * @param epoch the registration that is updated
     */
    record Update(Registration changes, Epoch epoch, Arrival arrival) implements LeaderRequest {
        public Update {
            Objects.requireNonNull(changes, "changes");
            Objects.requireNonNull(epoch, "epoch");
            Objects.requireNonNull(arrival, "arrival");
        }

        public Update(Registration changes, Epoch epoch) {
            this(changes, epoch, Arrival.USUAL);
        }
    }

    /**
     * Asks whether the leader has the registration with this fingerprint, and writes nothing. {@code Unchanged} means
     * that the leader has received the same registration from the broker, that the state at that index contains all of
     * it, and that the broker's lease is renewed. {@code Refused} means that the registration itself must be sent.
     */
    record Offer(BrokerKey broker, long fingerprintHigh, long fingerprintLow) implements LeaderRequest {
        public Offer {
            Objects.requireNonNull(broker, "broker");
        }
    }

    /**
     * Asks whether a broker is still registered with this epoch, and counts as a heartbeat. It writes nothing.
     * {@code Unchanged} means that it was still registered after the request arrived, and that its lease is renewed.
     * {@code Refused} means that the registration is gone.
     *
     * @param newConnection whether a stock broker asks on a connection on which it has not registered, and so may be a
     *     new process
     */
    record Confirm(BrokerKey broker, Epoch epoch, boolean newConnection) implements LeaderRequest {
        public Confirm {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }

        /** Creates a request for a broker that is known to be the process that registered. */
        public Confirm(BrokerKey broker, Epoch epoch) {
            this(broker, epoch, false);
        }
    }

    /**
     * A command that can be proposed as it is.
     *
     * @param requester the sender's name in the command's events; empty if it is to record none
     */
    record Direct(Command command, String requester) implements LeaderRequest {
        public Direct {
            Objects.requireNonNull(command, "command");
            Objects.requireNonNull(requester, "requester");
        }

        /** Creates a request whose command records no event. */
        public Direct(Command command) {
            this(command, "");
        }

        public Origin origin(long leaderTimeMillis) {
            return requester.isEmpty() ? Origin.NONE : new Origin(leaderTimeMillis, requester, "");
        }
    }
}
