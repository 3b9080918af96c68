package io.github.raftns.e2e.applications;

import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockRelease;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a part of the comparison, which has servers, brokers and applications of its own.
 *
 * @param agent what the sides with an agent run
 * @param hasSlave whether the affected master has a plain slave
 * @param hasDefaults whether clients and proxies run with their default settings
 * @param repeated the cell of which it plays {@link Trials}, in place of one of every cell
 */
record Part(
        Event event,
        Releases releases,
        Side.Agent agent,
        boolean hasSlave,
        boolean hasDefaults,
        Optional<Cell> repeated) {
    /** Divides the clients into two sets, because all together would overload two cores. */
    enum Releases {
        /** Clients of 4.7.1 and 4.9.7, and brokers of 4.9.7. */
        V4,
        /** Clients, proxies and brokers of 5.5.1, and the gRPC client. */
        V5
    }

    private static final Pattern CHOSEN_CELLS = Pattern.compile(System.getProperty("raftns.applications.cells", ""));

    static Part of(Event event, Releases releases) {
        return new Part(event, releases, Side.Agent.CURRENT, false, false, Optional.empty());
    }

    Part withAgent(Side.Agent other) {
        return new Part(event, releases, other, hasSlave, hasDefaults, repeated);
    }

    Part withSlave() {
        return new Part(event, releases, agent, true, hasDefaults, repeated);
    }

    Part withDefaults() {
        return new Part(event, releases, agent, hasSlave, true, repeated);
    }

    Part repeating(Cell cell) {
        return new Part(event, releases, agent, hasSlave, hasDefaults, Optional.of(cell));
    }

    static boolean hasChosenCells() {
        return !CHOSEN_CELLS.pattern().isEmpty();
    }

    /** One part runs with {@code orderMessageEnable} on both NameServers, so that both values are compared. */
    boolean enablesOrderMessage() {
        return hasSlave;
    }

    String label() {
        String variant = (hasSlave ? "-slave" : "")
                + (hasDefaults ? "-defaults" : "")
                + (agent == Side.Agent.CURRENT ? "" : "-former-agent")
                + repeated.map(cell -> "-trials-" + cell.workload() + "-" + cell.client())
                        .orElse("");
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

    /** In a pause, the copies of a send without a key are compared with those of a burst. So no choice leaves that out. */
    List<Cell> cells() {
        List<Cell> played = repeated.map(cell -> cell.times(Trials.COUNT)).orElseGet(this::chosenCells);
        Stream<Cell> bursts = played.stream()
                .filter(cell -> event.isPause()
                        && cell.workload().hasProducer()
                        && !cell.workload().sendsByKey())
                .map(cell -> new Cell(Workload.BURST, cell.client()));
        return Stream.concat(played.stream(), bursts).distinct().toList();
    }

    private List<Cell> chosenCells() {
        List<Client> clients =
                releases == Releases.V4 ? List.of(Client.V4_7_1, Client.V4_9_7) : List.of(Client.V5_5_1, Client.GRPC);
        return Stream.of(Workload.values())
                .filter(workload -> workload.runsIn(event))
                .flatMap(workload ->
                        clients.stream().filter(workload::runsWith).map(client -> new Cell(workload, client)))
                .flatMap(cell -> event == Event.RESTART
                        ? cell.times(Timeline.RESTART_POLLS_MILLIS.size()).stream()
                        : Stream.of(cell))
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
            case MESSAGE_GROUPS -> "MIXED";
            case FIFO -> "FIFO";
            case LITE_TOPICS -> "LITE";
            default -> "NORMAL";
        };
    }

    List<String> topics() {
        return Stream.of(RouteLog.TOPICS, Feed.TOPICS, groupsOf(Workload::hasProducer))
                .flatMap(List::stream)
                .toList();
    }

    /** The consumers of the feed meet a fence in their routes, except in the parts with default clients. */
    List<String> unorderedTopics() {
        return Stream.of(
                        List.of(RouteLog.UNORDERED_TOPIC),
                        hasDefaults ? List.<String>of() : Feed.TOPICS,
                        groupsOf(Workload::hasTopicNamedAsUnordered))
                .flatMap(List::stream)
                .toList();
    }
}
