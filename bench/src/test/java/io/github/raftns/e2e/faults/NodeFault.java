package io.github.raftns.e2e.faults;

/** What happens to nodes while clients ask them. */
enum NodeFault {
    /** Nothing, for comparison. */
    NONE("no fault", false),
    LEADER_KILLED("leader killed", false),
    LEADER_STOPPED("leader stopped", false),
    FOLLOWER_STOPPED("follower stopped", false),
    /** What is sent to it and what it sends is lost without a word. */
    CUT_OFF("node cut off", true),
    /** Each answer comes half a second later. */
    SLOW("node slow", true),
    /** They turn away whatever cannot be answered at once. */
    TWO_OVERLOADED("two nodes overloaded", false),
    /** One after the other, each in good order, as an upgrade does it. */
    ROLLING_RESTART("rolling restart", false);

    private final String words;
    private final boolean wantsHosts;

    NodeFault(String words, boolean wantsHosts) {
        this.words = words;
        this.wantsHosts = wantsHosts;
    }

    /** Whether it can only happen to nodes that have hosts of their own. */
    boolean wantsHosts() {
        return wantsHosts;
    }

    @Override
    public String toString() {
        return words;
    }
}
