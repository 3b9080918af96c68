package io.github.raftns.e2e.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Spreads 2,000 topics with one group each, and writes the time that it took to {@code target/figures}. */
@Tag(Group.SCALE)
@Timeout(1_200)
final class SpreadManyTopicsE2E {
    private static final List<String> TOPICS =
            IntStream.range(0, 2_000).mapToObj(number -> "topic-" + number).toList();
    private static final Figures FIGURES = new Figures("spread-many-topics");

    @AutoClose
    private final Lab lab = Lab.open("spread-many", Duration.ofMinutes(20));

    @ParameterizedTest
    @EnumSource
    void allAreCopiedAndNoBrokerLeavesTheRoutes(RocketmqVersion version) throws Exception {
        RaftnsNode node = SpreadLab.startNode(lab, Map.of());
        SpreadLab servers = new SpreadLab(lab, node.address());
        BrokerAdmin source =
                new BrokerAdmin(StockBroker.startWithTopics(lab, servers.master(version, "broker-a"), TOPICS));
        servers.awaitRegistered(source.broker(), StockBroker.start(lab, servers.master(version, "broker-b")));
        source.putGroup("billing", "");
        for (String topic : TOPICS) {
            source.putOffset(topic, "billing", 0);
        }

        long begun = System.nanoTime();
        assertThat(servers.spread(0, "--apply --wait 0s")).contains("Copied 2000 topics", "4000 events");
        FIGURES.round(version.number(), 1, "%.1f s".formatted((System.nanoTime() - begun) / 1e9));

        servers.ns(0, "topics check");
        assertThat(node.meters().removals()).isZero();
    }
}
