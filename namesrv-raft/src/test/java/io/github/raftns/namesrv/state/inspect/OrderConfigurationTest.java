package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrderConfigurationTest {
    private final InspectedNode cluster = new InspectedNode(50_000);

    @BeforeEach
    void register() {
        cluster.register(Brokers.broker("a").with("Orders", "Plain"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDrainDoesNotStopProducersThatGetAnOrderConfiguration(boolean enabled) {
        configure(enabled, "a:8");

        assertThat(cluster.drain("a", true).getOrderTopicsList()).isEqualTo(enabled ? List.of("Orders") : List.of());
        assertThat(cluster.explain("Orders").getWritable()).isEqualTo(enabled);
        assertThat(cluster.explain("Orders").getFindings(0).getDetail())
                .contains(enabled ? "producers still send" : "producers do not send");
        assertThat(cluster.explain("Plain").getWritable()).isFalse();
        assertThat(cluster.drain("a", false).getOrderTopicsList()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "a:8;, true, ''",
        "a:8;x:8, true, order-missing-broker",
        "x:8, false, order-missing-broker order-omits-broker",
        "a:8;b, false, order-unusable",
        "a:0, false, order-unusable"
    })
    void eachMistakeInTheOrderConfigurationIsAFinding(String text, boolean writable, String causes) {
        configure(true, text);

        TopicExplanation explanation = cluster.explain("Orders");
        assertThat(explanation.getWritable()).isEqualTo(writable);
        assertThat(explanation.getFindingsList().stream().map(Finding::getCause).collect(Collectors.joining(" ")))
                .isEqualTo(causes);
    }

    @ParameterizedTest
    @CsvSource({"a:8, true, Plain", "x:8, false, Orders"})
    void anOrderConfigurationDecidesWhetherItsTopicIsClosed(String text, boolean drained, String closed) {
        configure(true, text);
        cluster.drain("a", drained);

        assertThat(new TopicRemovals(cluster.node.log::events, () -> 0)
                        .unroutedTopics(cluster.node.log.views().view())
                        .findClosed())
                .containsExactly(new TopicName(closed));
    }

    private void configure(boolean enabled, String text) {
        cluster.node.log.append(
                new ChangeSettings(new TreeMap<>(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, enabled)), false));
        cluster.node.log.append(new PutKv(new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "Orders"), new KvValue(text)));
    }
}
