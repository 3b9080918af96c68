package io.github.raftns.e2e.sidebyside;

/** Lists the RocketMQ releases whose clients and brokers are imitated. They differ in their headers and bodies. */
enum ClientVersion {
    V4_5_0(313),
    V4_9_3(399),
    /** The first that gets routes in standard JSON. */
    V4_9_4(401),
    V4_9_7(407),
    /** The first that knows mappings, zones and acting masters. */
    V5_0_0(413),
    V5_3_3(479),
    V5_5_0(513);

    private final int ordinal;

    ClientVersion(int ordinal) {
        this.ordinal = ordinal;
    }

    /** As in the {@code version} field of a header. */
    int number() {
        return ordinal;
    }

    boolean is5() {
        return ordinal >= V5_0_0.ordinal;
    }

    boolean getsStandardRoutes() {
        return ordinal >= V4_9_4.ordinal;
    }
}
