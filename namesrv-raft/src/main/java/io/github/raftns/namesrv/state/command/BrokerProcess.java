package io.github.raftns.namesrv.state.command;

/**
 * Says whether a registration comes from the process that registered before. The leader decides it. The number is part
 * of the log format and is never reused.
 */
public enum BrokerProcess {
    /** The same process, or a new one whose predecessor has left nothing in the state. */
    SAME(0),
    /** A new process. */
    NEW(1),
    /** A new master whose first table lacks some of the topics that its broker name has. */
    NEW_LACKING_TOPICS(2);

    private final int number;

    BrokerProcess(int number) {
        this.number = number;
    }

    public boolean isNew() {
        return this != SAME;
    }

    public int number() {
        return number;
    }

    /** @throws IllegalArgumentException for a number that no release writes */
    public static BrokerProcess ofNew(int number) {
        for (BrokerProcess process : values()) {
            if (process.number == number && process.isNew()) {
                return process;
            }
        }
        throw new IllegalArgumentException("unknown kind of new process " + Integer.toUnsignedString(number));
    }
}
