package io.github.raftns.e2e.applications;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Names one workload with one client. It has a group on each side, and with a producer also a topic on each.
 *
 * @param number counts from 1 in a part that plays the same workload and client several times, and is otherwise 0
 */
record Cell(Workload workload, Client client, int number) {
    Cell(Workload workload, Client client) {
        this(workload, client, 0);
    }

    /** Returns so many cells like this one, each with clients, groups and topics of its own. */
    List<Cell> times(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(each -> new Cell(workload, client, each))
                .toList();
    }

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
        return workload.name().toLowerCase(Locale.ROOT).replace('_', '-') + " " + client.label()
                + (number == 0 ? "" : " " + number);
    }
}
