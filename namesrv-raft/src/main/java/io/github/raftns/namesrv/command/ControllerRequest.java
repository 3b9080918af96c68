package io.github.raftns.namesrv.command;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Registration;
import java.util.Objects;

/**
 * What somebody wants changed, before the leader judged it. An intent may be forwarded once; a command never is. Most
 * intents need no judging; a registration becomes a difference first.
 */
public sealed interface ControllerRequest
        permits ControllerRequest.Register,
                ControllerRequest.Update,
                ControllerRequest.Offer,
                ControllerRequest.Confirm,
                ControllerRequest.Direct {
    /**
     * A registration; the leader turns it into {@link RegisterBroker} commands, or none.
     *
     * @param base null for one that is as its broker sent it. Else the topics that are as the state at this base has
     *     them are left out, and the leader refuses it with {@link Refusal#BASE_MOVED} when its own state is another:
     *     then it must be sent whole
     * @param hash null for one that other nodes send without asking; see {@link Offer}
     */
    record Register(Registration registration, Base base, RegistrationHash hash) implements ControllerRequest {
        public Register {
            Objects.requireNonNull(registration, "registration");
            if (base != null && hash != null) {
                throw new IllegalArgumentException("what leaves something out is not what its broker said");
            }
        }

        /** One that differs from the state at this base. */
        public Register(Registration registration, Base base) {
            this(registration, base, null);
        }

        /** As its broker sent it. */
        public Register(Registration registration) {
            this(registration, null, null);
        }
    }

    /**
     * Asks whether the leader was told a large registration as well, by its broker or by another node, before it is sent
     * there. Writes nothing. {@code Unchanged}: it was, and the registration stands, as after {@link Confirm}. {@code
     * Refused} with {@link Refusal#UNHEARD}: it must be sent. Anything else became of the other copy.
     */
    record Offer(BrokerKey broker, RegistrationHash hash) implements ControllerRequest {
        public Offer {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(hash, "wording");
        }
    }

    /**
     * What has changed of a registration, as its broker sent it: a part of its table, under a new data version. {@code
     * Refused} when that registration has gone: from the part alone no other is made.
     *
     * @param epoch of the registration that is updated
     */
    record Update(Registration changes, Epoch epoch) implements ControllerRequest {
        public Update {
            Objects.requireNonNull(changes, "changes");
            Objects.requireNonNull(epoch, "epoch");
        }
    }

    /**
     * Asks whether a registration stands, and tells the leader that its broker lives (design D8). Writes nothing.
     * {@code Unchanged}: it stood after the question was asked, and its lease is a full one. {@code Refused}: it has
     * gone.
     */
    record Confirm(BrokerKey broker, Epoch epoch) implements ControllerRequest {
        public Confirm {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }

    /** A command that can be proposed as it is. */
    record Direct(Command command) implements ControllerRequest {
        public Direct {
            Objects.requireNonNull(command, "command");
        }
    }
}
