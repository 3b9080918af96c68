package io.github.raftns.namesrv.state.row;

/**
 * Says whether a fenced broker is merely silent or seems to be gone. The number is part of log and state and never
 * reused, and the labels appear in replies.
 */
public enum FenceCause {
    /**
     * It stopped answering probes, at its address or on a native client's connections, but nothing else suggests that
     * it is gone. A master stays in its routes, and loses at most its write permission.
     */
    MERELY_SILENT(1, "address-silent"),
    /**
     * It has closed its connections, has none and refuses new ones, or has not connected since all nodes restarted. A
     * broker that refuses while it is still connected is merely silent. No route shows a broker with this fence, and an
     * answer at its address does not lift it.
     */
    SEEMS_GONE(2, "channel-silent");

    private final int number;
    private final String label;

    FenceCause(int number, String label) {
        this.number = number;
        this.label = label;
    }

    public String label() {
        return label;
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
