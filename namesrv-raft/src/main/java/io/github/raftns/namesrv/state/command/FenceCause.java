package io.github.raftns.namesrv.state.command;

/**
 * Says which probe a broker did not answer when it was fenced. The number is part of log and state and never reused.
 */
public enum FenceCause {
    /** Its own listening address, which had answered before. */
    ADDRESS_SILENT(1),
    /** Its own connections, which are silent or closed. An answer at its address does not lift this fence. */
    CHANNEL_SILENT(2);

    private final int number;

    FenceCause(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** @throws IllegalArgumentException for a number that no release has used */
    public static FenceCause of(int number) {
        for (FenceCause cause : values()) {
            if (cause.number == number) {
                return cause;
            }
        }
        throw new IllegalArgumentException("unknown fence cause " + Integer.toUnsignedString(number));
    }
}
