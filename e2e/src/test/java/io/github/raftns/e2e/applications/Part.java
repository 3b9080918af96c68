package io.github.raftns.e2e.applications;

import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockRelease;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a part of the comparison, which has servers, brokers and applications of its own.
 *
 * @param agent what the sides with an agent run
 * @param hasSlave whether the affected master has a plain slave
 * @param hasDefaults whether clients and proxies run with their default settings
 */
record Part(Event event, Releases releases, Side.Agent agent, boolean hasSlave, boolean hasDefaults) {
    /** Divides the clients into two sets, because all together would overload two cores. */
    enum Releases {
        /** Clients of 4.7.1 and 4.9.7, and brokers of 4.9.7. */
        V4,
        /** Clients, proxies and brokers of 5.5.1, and the gRPC client. */
        V5
    }

    private static final Pattern CHOSEN_CELLS = Pattern.compile(System.getProperty("raftns.applications.cells", ""));

    static Part of(Event event, Releases releases) {
        return new Part(event, releases, Side.Agent.CURRENT, false, false);
    }

    Part withAgent(Side.Agent other) {
        return new Part(event, releases, other, hasSlave, hasDefaults);
    }

    Part withSlave() {
        return new Part(event, releases, agent, true, hasDefaults);
    }

    Part withDefaults() {
        return new Part(event, releases, agent, hasSlave, true);
    }

    /** One part runs with {@code orderMessageEnable} on both NameServers, so that both values are compared. */
    boolean enablesOrderMessage() {
        return hasSlave;
    }

    String label() {
        String variant = (hasSlave ? "-slave" : "")
                + (hasDefaults ? "-defaults" : "")
                + (agent == Side.Agent.CURRENT ? "" : "-former-agent");
        return ("applications-" + event + "-" + releases + variant)
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
    }

    StockRelease brokerRelease() {
        return releases == Releases.V4 ? RocketmqVersion.V4_9_7 : OtherRelease.V5_5_1;
    }

    List<Side> sides() {
        return Stream.of(Side.Agent.NONE, agent)
                .flatMap(each -> Stream.of(Side.Server.values()).map(server -> new Side(server, each)))
                .toList();
    }

    /** A static topic gains a broker only by a remapping of its queues, so it is left out of that event. */
    List<Cell> cells() {
        List<Client> clients =
                releases == Releases.V4 ? List.of(Client.V4_7_1, Client.V4_9_7) : List.of(Client.V5_5_1, Client.GRPC);
        return Stream.of(Workload.values())
                .filter(workload -> workload != Workload.STATIC_TOPIC || event != Event.GAIN)
                .flatMap(workload ->
                        clients.stream().filter(workload::runsWith).map(client -> new Cell(workload, client)))
                .filter(cell -> CHOSEN_CELLS.matcher(cell.toString()).find())
                .toList();
    }

    List<Client> clients() {
        return cells().stream().map(Cell::client).distinct().toList();
    }

    /** Returns the workload of each consumer group. */
    Map<String, Workload> groups() {
        Map<String, Workload> groups = new LinkedHashMap<>();
        cells().forEach(cell -> sides().forEach(side -> groups.put(cell.group(side), cell.workload())));
        return groups;
    }

    List<String> groupsOf(Predicate<Workload> chosen) {
        return groups().entrySet().stream()
                .filter(group -> chosen.test(group.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean hasLiteTopics() {
        return groups().containsValue(Workload.LITE_TOPICS);
    }

    /** Returns the message type of a topic. That of a cell with a producer has the name of the cell's group. */
    String typeOf(String topic) {
        return switch (groups().getOrDefault(topic, Workload.FREE)) {
            case FIFO -> "FIFO";
            case LITE_TOPICS -> "LITE";
            default -> "NORMAL";
        };
    }

    List<String> topics() {
        return Stream.concat(Stream.of(Feed.BUSY_TOPIC, Feed.IDLE_TOPIC), groupsOf(Workload::hasProducer).stream())
                .toList();
    }
}
