package io.github.raftns.e2e.applications;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds the traffic and the figures of all cells of a run at one moment, and writes them to files. */
final class Results {

    private final Part part;
    private final Timeline timeline;
    private final Map<String, Traffic> trafficByGroup = new LinkedHashMap<>();
    private final Map<Cell, Map<Side, Outcome>> outcomes = new LinkedHashMap<>();

    Results(Part part, Timeline timeline, Stream<Send> sends, Stream<Receipt> receipts, long nowMillis) {
        this.part = part;
        this.timeline = timeline;
        Map<String, List<Send>> byTopic = sends.collect(Collectors.groupingBy(Send::topic));
        Map<String, List<Receipt>> byGroup = receipts.collect(Collectors.groupingBy(Receipt::topic));
        for (Cell cell : part.cells()) {
            for (Side side : part.sides()) {
                Traffic traffic = new Traffic(
                        byTopic.getOrDefault(cell.topic(side), List.of()),
                        byGroup.getOrDefault(cell.group(side), List.of()));
                trafficByGroup.put(cell.group(side), traffic);
                outcomes.computeIfAbsent(cell, any -> new LinkedHashMap<>())
                        .put(side, Outcome.of(traffic, cell, part.event(), timeline, nowMillis));
            }
        }
    }

    Map<Cell, Map<Side, Outcome>> outcomes() {
        return outcomes;
    }

    /** Returns whether a message is missing that may still come. A popped one can come after newer ones. */
    boolean awaitsMessages() {
        return outcomes.entrySet().stream()
                .anyMatch(cell -> cell.getValue().values().stream()
                        .anyMatch(outcome -> (cell.getKey().pops() ? outcome.lost() : outcome.unread()) > 0));
    }

    /**
     * Returns the time within which the healthy broker has acknowledged this share of the counted sends. An application's
     * sends during the event do not count, because they may first have waited for the other broker.
     */
    long sendMillis(double share) {
        long[] times = part.groups().entrySet().stream()
                .flatMap(group -> trafficByGroup.get(group.getKey()).sends().stream()
                        .filter(send -> !group.getValue().hasProducer()
                                || send.endMillis() < timeline.eventMillis()
                                || send.startMillis() > timeline.eventEndMillis()))
                .distinct()
                .filter(send -> send.startMillis() >= timeline.countFromMillis())
                // A gRPC client does not learn the broker, but both are healthy before the event.
                .filter(send -> send.broker().equals(BrokerPair.HEALTHY) || send.endMillis() < timeline.eventMillis())
                .mapToLong(send -> send.endMillis() - send.startMillis())
                .sorted()
                .toArray();
        return times[(int) (share * times.length)];
    }

    void writeTable(Path file, List<String> remarks) throws IOException {
        List<String> lines = new ArrayList<>(List.of("### " + part.label(), ""));
        remarks.forEach(remark -> lines.add("- " + remark));
        lines.add("");
        lines.add(row("cell", "side", "acknowledged", Figure::toString));
        lines.add(row("---", "---", "---", figure -> "---"));
        outcomes.forEach((cell, sides) -> sides.forEach((side, outcome) -> lines.add(
                row(cell, side, outcome.counts().acknowledged(), figure -> Long.toString(figure.of(outcome))))));
        Files.createDirectories(file.getParent());
        Files.write(file, lines);
    }

    /** Writes a file for each group with its sends and reads, in seconds since the start of the event. */
    void writeRecords(Path directory) throws IOException {
        for (Map.Entry<String, Traffic> group : trafficByGroup.entrySet()) {
            Stream<Map.Entry<Long, String>> sends =
                    group.getValue().sends().stream().map(send -> Map.entry(send.startMillis(), describe(send)));
            Stream<Map.Entry<Long, String>> reads =
                    group.getValue().receipts().stream().map(receipt -> Map.entry(receipt.millis(), describe(receipt)));
            Files.write(
                    directory.resolve(group.getKey() + ".tsv"),
                    Stream.concat(sends, reads)
                            .sorted(Map.Entry.comparingByKey())
                            .map(line -> timeline.sinceEvent(line.getKey()) + "\t" + line.getValue())
                            .toList());
        }
    }

    private String describe(Send send) {
        return String.join(
                "\t",
                send.failed() ? "failed" : "sent",
                send.id(),
                send.broker(),
                timeline.sinceEvent(send.endMillis()),
                send.failure());
    }

    private String describe(Receipt receipt) {
        String attempt = receipt.attempt()
                .map(made -> timeline.sinceEvent(made.bornMillis()) + "\t" + made.messageId())
                .orElse("");
        return String.join("\t", "read", receipt.id(), receipt.broker(), attempt);
    }

    private static String row(Object cell, Object side, Object acknowledged, Function<Figure, String> text) {
        return Stream.of(Figure.values())
                .map(figure -> ("%" + figure.toString().length() + "s").formatted(text.apply(figure)))
                .collect(Collectors.joining(
                        " | ", "| %-23s | %-19s | %12s | ".formatted(cell, side, acknowledged), " |"));
    }
}
