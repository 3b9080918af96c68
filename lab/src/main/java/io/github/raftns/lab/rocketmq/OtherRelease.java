package io.github.raftns.lab.rocketmq;

/**
 * Lists the RocketMQ releases of which the lab runs only the broker and {@code mqadmin}. They are not in
 * {@link RocketmqVersion}, because many tests repeat themselves for each value of that.
 */
public enum OtherRelease implements StockRelease {
    /** Has no ACL, and accepts any name for a topic. */
    V4_3_2("4.3.2"),
    V4_7_1("4.7.1"),
    V5_1_4("5.1.4"),
    V5_3_3("5.3.3"),
    V5_5_1("5.5.1");

    private final String number;

    OtherRelease(String number) {
        this.number = number;
    }

    @Override
    public String number() {
        return number;
    }
}
