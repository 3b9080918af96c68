package io.github.raftns.rpc.message;

import java.util.Objects;

/** Asks for topics by the unit bits of their system flags; {@link Kind} lists the three request codes. */
public record UnitTopicsRequest(Kind kind) implements Request {
    private static final int UNIT = 1;
    private static final int UNIT_SUB = 2;

    public UnitTopicsRequest {
        Objects.requireNonNull(kind, "kind");
    }

    public enum Kind {
        /** {@code UNIT_TOPICS} (code 311): unit topics. */
        UNIT_TOPICS,
        /** {@code UNIT_SUBSCRIBED_TOPICS} (code 312): topics with unit subscriptions. */
        UNIT_SUBSCRIBED,
        /**
         * {@code UNIT_SUBSCRIBED_NOT_UNIT_TOPICS} (code 313): topics with unit subscriptions that are no unit topics.
         */
        UNIT_SUBSCRIBED_NOT_UNIT;

        /** Returns whether a topic with these system flags is of this kind. */
        public boolean matches(int systemFlags) {
            boolean unit = (systemFlags & UNIT) != 0;
            boolean subscribed = (systemFlags & UNIT_SUB) != 0;
            return switch (this) {
                case UNIT_TOPICS -> unit;
                case UNIT_SUBSCRIBED -> subscribed;
                case UNIT_SUBSCRIBED_NOT_UNIT -> subscribed && !unit;
            };
        }
    }
}
