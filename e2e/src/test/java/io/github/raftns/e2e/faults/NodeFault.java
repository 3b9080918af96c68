package io.github.raftns.e2e.faults;

/** Lists the faults that {@link FaultLab} injects into nodes while clients use them. */
enum NodeFault {
    /** Nothing, for comparison. */
    NONE("no fault"),
    LEADER_KILLED("leader killed"),
    LEADER_STOPPED("leader stopped"),
    FOLLOWER_STOPPED("follower stopped"),
    /** What is sent to it and what it sends is dropped silently. */
    CUT_OFF("node cut off"),
    /** Each answer comes half a second later. */
    SLOW("node slow"),
    /** They turn away whatever cannot be answered at once. */
    TWO_OVERLOADED("two nodes overloaded"),
    /** One after the other, each in good order, as an upgrade does it. */
    ROLLING_RESTART("rolling restart");

    private final String label;

    NodeFault(String label) {
        this.label = label;
    }

    @Override
    public String toString() {
        return label;
    }
}
