package io.github.raftns.lab.rocketmq;

/** Lists the RocketMQ releases of which the lab runs every program: NameServer, broker, clients and tools. */
public enum RocketmqVersion implements StockRelease {
    V4_9_7("4.9.7"),
    V5_5_0("5.5.0");

    private final String number;

    RocketmqVersion(String number) {
        this.number = number;
    }

    @Override
    public String number() {
        return number;
    }
}
