package io.github.raftns.cli.topics;

import java.util.Locale;

/**
 * Names one reason why a drained broker may not stop yet.
 *
 * @param messages 0 for a kind that is not counted
 * @param topic empty if it is not about one topic
 * @param group empty if it is not about one group
 * @param advice what the user can do to remove this reason
 */
public record Remainder(Kind kind, long messages, String topic, String group, String advice) {
    /** Says what a kind means for the wait. */
    public enum Effect {
        /** The broker counts these messages, and the wait lasts until none is left. */
        COUNTED,
        /** The broker cannot tell whether messages are left. */
        UNKNOWN,
        /** Producers ignore the drain, so waiting would prove nothing. */
        STAYS_OPEN
    }

    public enum Kind {
        UNREAD(
                Effect.COUNTED,
                "start the group's consumers, or leave it out with --exclude-group or --absent-for. If they run behind a"
                        + " proxy, just wait"),
        RETRIES(
                Effect.COUNTED,
                "start the group's consumers, which read these again, or leave it out with --exclude-group"),
        POPS(Effect.COUNTED, "wait, since a pop counts until its invisible time is over, even if it was acknowledged"),
        NO_OFFSET(
                Effect.COUNTED,
                "the group has no offset in that topic here, or no group reads it; start a consumer with"
                        + " CONSUME_FROM_FIRST_OFFSET, or export them with mqadmin printMsg, and then ignore them"),
        DELAYED(
                Effect.COUNTED,
                "these have a delay level or wait for a retry, and come when their time is over; if the number"
                        + " stays after the longest delay, as it can on RocketMQ 4.9.3, ignore them"),
        TIMED(Effect.COUNTED, "these come when their time is over, which may be days"),
        DEAD_LETTERS(
                Effect.COUNTED,
                "these stay until a group reads that topic; export them with mqadmin printMsg, and then ignore them"),
        TRANSACTIONS(Effect.COUNTED, "keep their producers running, until the broker's next check finds them finished"),
        BROADCASTING(
                Effect.UNKNOWN,
                "that group keeps its own offsets; check in its consumers that they have read all, and then ignore it"),
        LIGHT_QUEUES(
                Effect.UNKNOWN,
                "a broker with enableLmq does not list them; check their consumers, and then ignore them"),
        ROCKSDB(
                Effect.UNKNOWN,
                "the broker keeps pops, timed messages or transactions in RocksDB, and does not count them; wait until the"
                        + " last one is due and read, and then ignore them"),
        UNRELIABLE_COUNT(
                Effect.UNKNOWN,
                "the broker's count of the delayed messages or the transactions in that topic may be too low, as"
                        + " after a crash; wait until the last one is due and read, and then ignore this"),
        OTHER_GROUPS(
                Effect.UNKNOWN,
                "a group that only that broker knows may have unread messages here; run this again when it answers"),
        NAME_CONFLICT(
                Effect.UNKNOWN,
                "Only one of them is counted. If both run, restart one with another brokerName and the same store, and"
                        + " drain both names. Run this again when ns status no longer reports the conflict"),
        ORDER_CONFIGURATION(Effect.STAYS_OPEN, "remove the broker from that topic's item in ORDER_TOPIC_CONFIG"),
        STATIC_TOPIC(
                Effect.STAYS_OPEN,
                "move its queues with mqadmin remappingStaticTopic, check that its consumers have read all, and then ignore it");

        public final Effect effect;

        /** A row of this kind gets this advice, unless it has more specific advice of its own. */
        public final String advice;

        Kind(Effect effect, String advice) {
            this.effect = effect;
            this.advice = advice;
        }

        /** Returns the name that users read and type, such as {@code dead-letters}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    Remainder(Kind kind, long messages, String topic, String group) {
        this(kind, messages, topic, group, kind.advice);
    }

    static Remainder ofBroker(Kind kind, long messages) {
        return new Remainder(kind, messages, "", "");
    }

    /** Returns whether leaving out its group also leaves this out. Dead letters stay, as they need an operator. */
    boolean belongsToItsGroup() {
        return !group.isEmpty() && kind != Kind.DEAD_LETTERS;
    }

    /** Returns a text such as {@code 20 unread (orders, group billing)}. */
    public String describe() {
        String place =
                topic + (topic.isEmpty() || group.isEmpty() ? "" : ", ") + (group.isEmpty() ? "" : "group " + group);
        return (kind.effect == Effect.COUNTED ? messages + " " : "")
                + kind
                + (place.isEmpty() ? "" : " (" + place + ")");
    }
}
