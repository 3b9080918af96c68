package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.compat.AdminScript.Printed;
import io.github.raftns.e2e.compat.AdminScript.Step;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every {@code mqadmin} command that talks to a NameServer against stock and against raftns, each with its own
 * broker. Output and outcome must be equal, apart from addresses, times and lines printed once for
 * each NameServer.
 */
@Tag(Group.COMPAT)
@Timeout(600)
final class AdminEqualityE2E {
    private static final int NODES = 3;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

    /** What differs on purpose. Each must occur. */
    private static final List<Difference> MEANT = List.of(
            new Difference(
                    Set.of(RocketmqVersion.values()),
                    "getNamesrvConfig",
                    ".*",
                    ".*",
                    "ours has keys of its own, other values hold for it, and 4.9 lacks those of 5.x"),
            new Difference(
                    Set.of(RocketmqVersion.V4_9_7),
                    ".*",
                    "See http://rocketmq\\.apache\\.org/docs/faq/ for further details\\.",
                    "See https://rocketmq\\.apache\\.org/docs/bestPractice/06FAQ for further details\\.",
                    "ours names the page that 5.x names; the old one is gone"),
            new Difference(
                    Set.of(RocketmqVersion.V4_9_7),
                    "updateNamesrvConfig",
                    ".*CODE: 16 DESC: Can not update config path",
                    ".*CODE: 16 DESC: Can not update config in black list\\.",
                    "ours says it as 5.x does"));

    /**
     * A difference that is meant.
     *
     * @param versions of the stock NameServer it is seen with
     * @param command pattern of the command's name
     * @param stock pattern of the lines that stock alone prints
     * @param ours pattern of the lines that ours alone prints
     * @param reason why
     */
    private record Difference(Set<RocketmqVersion> versions, String command, String stock, String ours, String reason) {
        boolean isOf(RocketmqVersion version, Step step) {
            return versions.contains(version) && step.name().matches(command);
        }
    }

    @ParameterizedTest
    @MethodSource("io.github.raftns.e2e.Rounds#latestVersion")
    void everyCommandThatTalksToANameServerPrintsTheSame(RocketmqVersion version) throws Exception {
        try (Lab lab = Lab.open("mqadmin-" + version.number())) {
            StockNameServer stock = StockNameServer.start(lab, version);
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            stock.awaitReady();
            cluster.awaitReady(READY_TIMEOUT);
            String stockAddress = stock.address().toString();
            StockBroker ofStock = StockBroker.start(lab, broker(version, stockAddress));
            StockBroker ofOurs = StockBroker.start(lab, broker(version, cluster.nameServers()));
            ofStock.awaitReady();
            ofOurs.awaitReady();
            ofStock.awaitKnownTo(stock.address());
            for (RaftnsNode node : cluster.nodes()) {
                ofOurs.awaitKnownTo(node.address());
            }

            AdminScript stockScript = AdminScript.start(lab, version, stockAddress, ofStock);
            AdminScript ourScript = AdminScript.start(lab, version, cluster.nameServers(), ofOurs);
            List<Printed> byStock = stockScript.awaitPrinted();
            List<Printed> byOurs = ourScript.awaitPrinted();

            Set<Difference> unused = new LinkedHashSet<>(MEANT.stream()
                    .filter(meant -> meant.versions().contains(version))
                    .toList());
            List<String> differences = new ArrayList<>();
            for (int i = 0; i < byStock.size(); i++) {
                Said stockSaid = new Said(byStock.get(i), ofStock);
                Said weSaid = new Said(byOurs.get(i), ofOurs);
                compare(version, stockSaid, weSaid, unused).ifPresent(differences::add);
            }
            assertThat(differences).isEmpty();
            assertThat(unused).as("listed differences that did not occur").isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(RocketmqVersion.class)
    void noCommandIsForgotten(RocketmqVersion version) throws Exception {
        try (Lab lab = Lab.open("mqadmin-commands-" + version.number())) {
            SortedSet<String> compared = new TreeSet<>();
            AdminScript.steps(version).forEach(step -> compared.add(step.name()));
            ChildExit help = new MqAdmin(lab, version).run();
            List<String> listed = help.output()
                    .lines()
                    .filter(line -> line.matches(" {3}\\w+ {2,}\\S.*"))
                    .map(line -> line.strip().split(" ", 2)[0])
                    .toList();
            assertThat(listed).hasSizeGreaterThan(50);
            assertThat(listed).containsAll(compared);
            assertThat(AdminScript.leftOut(version)).doesNotContainAnyElementsOf(compared);
            SortedSet<String> known = new TreeSet<>(AdminScript.leftOut(version));
            known.addAll(compared);
            assertThat(known).containsAll(listed);
        }
    }

    /** A broker of 5.5.0 needs its timer to delete a topic. */
    private static BrokerSpec broker(RocketmqVersion version, String nameServers) {
        return BrokerSpec.master(version, "broker-a", nameServers)
                .withFirstTransactionCheckAfter(Duration.ofHours(1))
                .with("timerWheelEnable", "true");
    }

    /** What one side printed, with what is its own taken out. */
    private record Said(Printed printed, StockBroker broker) {
        SortedSet<String> lines() {
            SortedSet<String> lines = new TreeSet<>();
            for (String line : printed.lines()) {
                String same = line.replace(broker.address().toString(), "<broker>")
                        .replace("127.0.0.1:" + (broker.address().port() + 1), "<ha>")
                        .replaceAll("127\\.0\\.0\\.1:\\d+", "<ns>")
                        .replaceAll("\\d{4}-\\d\\d-\\d\\d[ #]\\d\\d:\\d\\d:\\d\\d(:\\d+)?", "<time>")
                        .replaceAll("admin-[\\d.]+-\\d+", "<dir>")
                        .replaceAll("broker-[\\d.]+-broker-a-0-\\d+", "<home>")
                        .replaceAll("\\b[0-9A-F]{32,}\\b", "<id>")
                        .replaceAll("\\b\\d{5,}\\b", "<n>")
                        // there are three of ours
                        .replaceAll("<ns>([;,] ?<ns>)+", "<ns>");
                same = switch (printed.step().compared()) {
                    case ALL -> same;
                    case ALL_BUT_DIGITS -> same.replaceAll("\\d+([.,]\\d+)*", "<n>");
                    case NAMES -> same.replaceFirst(":.*", "");
                };
                lines.add(same.replaceAll(" +", " ").strip());
            }
            lines.remove("");
            return lines;
        }
    }

    private static Optional<String> compare(RocketmqVersion version, Said stock, Said ours, Set<Difference> unused) {
        Step step = stock.printed().step();
        SortedSet<String> onlyStock = new TreeSet<>(stock.lines());
        onlyStock.removeAll(ours.lines());
        SortedSet<String> onlyOurs = new TreeSet<>(ours.lines());
        onlyOurs.removeAll(stock.lines());
        for (Difference meant : MEANT) {
            if (meant.isOf(version, step)) {
                boolean occurs = onlyStock.removeIf(line -> line.matches(meant.stock()));
                occurs |= onlyOurs.removeIf(line -> line.matches(meant.ours()));
                if (occurs) {
                    unused.remove(meant);
                }
            }
        }
        boolean sameEnd = stock.printed().end().equals(ours.printed().end());
        return sameEnd && onlyStock.isEmpty() && onlyOurs.isEmpty()
                ? Optional.empty()
                : Optional.of("%s:%n  stock %s, alone %s%n  ours %s, alone %s"
                        .formatted(
                                step.text(),
                                stock.printed().end(),
                                onlyStock,
                                ours.printed().end(),
                                onlyOurs));
    }
}
