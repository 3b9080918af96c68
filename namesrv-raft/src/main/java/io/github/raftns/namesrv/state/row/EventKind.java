package io.github.raftns.namesrv.state.row;

import java.util.Arrays;
import java.util.Locale;

/** Lists the kinds of {@link Event}. The number is part of the stored format and is never reused. */
public enum EventKind {
    BROKER_REGISTERED(1),
    /** Its zone, HA address, timeout, acting-master flag or filter servers changed. */
    BROKER_CHANGED(2),
    BROKER_UNREGISTERED(3),
    BROKER_EXPIRED(4),
    BROKER_FENCED(5),
    BROKER_UNFENCED(6),
    TOPICS_CHANGED(7),
    /** Topics were removed because the master's whole table no longer listed them. */
    TOPICS_DROPPED(8),
    TOPIC_DELETED(9),
    WRITE_WIPED(10),
    BROKER_DRAINED(11),
    /** An administrator ended a wipe or a drain. */
    WRITE_RESTORED(12),
    /** A wipe ended because a new master came, or the last replica unregistered. */
    WIPE_ENDED(13),
    KV_PUT(14),
    KV_DELETED(15),
    SETTINGS_CHANGED(16),
    MEMBERSHIP_CHANGED(17),
    MASTER_ELECTED(18),
    IN_SYNC_CHANGED(19),
    /** A failover group's ids or addresses changed, or routes started or stopped showing its elected master. */
    REPLICAS_CHANGED(20),
    GROUP_HELD(21),
    GROUP_ADOPTED(22);

    private final int number;

    EventKind(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** Returns the name that logs and replies show, such as {@code broker-fenced}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether a broker left in such an event, by its own request or not. */
    public boolean isDeparture() {
        return this == BROKER_UNREGISTERED || this == BROKER_EXPIRED;
    }

    /** Returns whether the topics of such an event are ones that its broker names lost. */
    public boolean removesTopics() {
        return isDeparture() || this == TOPICS_DROPPED || this == TOPIC_DELETED;
    }

    /** Returns whether such an event leaves the other topics of its broker names as they were. */
    public boolean isAboutTopicsOnly() {
        return this == TOPICS_CHANGED || this == TOPICS_DROPPED || this == TOPIC_DELETED;
    }

    public boolean isOfFailover() {
        return number >= MASTER_ELECTED.number && number <= GROUP_ADOPTED.number;
    }

    /** @throws IllegalArgumentException for a number that no release has used */
    public static EventKind of(int number) {
        return Arrays.stream(values())
                .filter(kind -> kind.number == number)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("unknown kind of event " + Integer.toUnsignedString(number)));
    }
}
