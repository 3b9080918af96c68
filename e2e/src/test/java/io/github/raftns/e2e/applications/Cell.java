package io.github.raftns.e2e.applications;

import java.util.Locale;

/** Names one workload with one client. It has a group on each side, and with a producer also a topic on each. */
record Cell(Workload workload, Client client) {
    String group(Side side) {
        return toString().replace(' ', '-').replace('.', '_') + "-" + side;
    }

    String topic(Side side) {
        if (workload.hasProducer()) {
            return group(side);
        }
        return workload.isNewGroup() ? Feed.IDLE_TOPIC : Feed.BUSY_TOPIC;
    }

    boolean pops() {
        return client == Client.GRPC || workload == Workload.POP;
    }

    @Override
    public String toString() {
        return workload.name().toLowerCase(Locale.ROOT).replace('_', '-') + " " + client.label();
    }
}
