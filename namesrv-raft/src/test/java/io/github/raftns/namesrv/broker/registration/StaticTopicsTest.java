package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The mapping of a static topic comes, changes and goes with its topic. */
class StaticTopicsTest {
    private static final TopicName TOPIC = new TopicName("static");

    private final TestNode node = new TestNode();

    @Test
    void aMappingIsPartOfTheReportAndItsRepeatIsNone() {
        registers(1, 1);
        registers(1, 1);

        assertThat(node.log.entries()).hasSize(1);
        assertThat(route()).contains("\"topicQueueMappingByBroker\":{\"b\":{\"bname\":\"b\"", "\"epoch\":1");
    }

    @Test
    void anotherMappingAloneIsADifference() {
        registers(1, 1);

        registers(1, 2);

        assertThat(node.log.entries()).hasSize(2);
        assertThat(route()).contains("\"epoch\":2");
    }

    @Test
    void aDeletedTopicThatComesBackAsAnOrdinaryOneHasNoMapping() {
        registers(1, 1);
        node.ask(new DeleteTopicRequest(TOPIC, null));

        node.register(broker("b").versioned(2).with("static"));

        assertThat(route()).contains("queueDatas").doesNotContain("topicQueueMappingByBroker");
    }

    /** As 5.x sends a table in chunks: all mappings come with the last one. */
    @Test
    void mappingsThatComeWithTheLastChunkReachTheTopicsOfTheChunksBeforeIt() {
        Brokers first = broker("b").with("static");
        Brokers last = broker("b").with("b", "c1");

        node.register(first);
        maps(last, 1);

        assertThat(route()).contains("\"topicQueueMappingByBroker\":{\"b\":{\"bname\":\"b\"", "\"epoch\":1");
        int entries = node.log.entries().size();
        for (int round = 0; round < 3; round++) {
            node.register(first);
            maps(last, 1);
        }
        assertThat(node.log.entries()).as("its repeats add nothing").hasSize(entries);

        node.register(first);
        maps(last, 2);
        assertThat(route()).contains("\"epoch\":2");
    }

    /** From 5.1.4 on the version counts up with every chunk. */
    @Test
    void aMappingIsNeverMissingBetweenTheChunksOfANewerVersion() {
        registers(1, 1);

        node.register(broker("b").versioned(2).with("static"));
        assertThat(route()).contains("topicQueueMappingByBroker");

        maps(broker("b").versioned(3).with("b", "c1"), 1);
        assertThat(route()).contains("topicQueueMappingByBroker", "\"epoch\":1");
    }

    @Test
    void aMappingOfATopicThatNobodyReportedMakesNone() {
        maps(broker("b").with("b", "c1"), 1);

        assertThat(node.log.views().view().topic(new BrokerName("b"), TOPIC)).isNull();
    }

    @Test
    void aDeletedTopicIsNotBroughtBackByItsMapping() {
        node.register(broker("b").with("static"));
        node.ask(new DeleteTopicRequest(TOPIC, null));

        maps(broker("b").versioned(2).with("b", "c1"), 1);

        assertThat(node.log.views().view().topic(new BrokerName("b"), TOPIC)).isNull();
    }

    /** A report that has mappings of topics that it lacks is a chunk, even if it looks like a whole table otherwise. */
    @Test
    void aChunkWithMappingsOfOthersDropsNoTopic() {
        node.log.append(new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true)), false));
        node.register(broker("b").with("static"));
        for (int arrival = 0; arrival < 4; arrival++) {
            maps(broker("b").with("b", "c1"), 1);
        }

        assertThat(node.log.views().view().topic(new BrokerName("b"), TOPIC)).isNotNull();
    }

    @Test
    void queuesThatArePutAloneLeaveTheMapping() {
        registers(1, 1);

        node.ask(new RegisterTopicRequest(
                TOPIC, List.of(new RouteQueues(new BrokerName("b"), 7, 7, new Permission(6), 0))));

        assertThat(route()).contains("\"readQueueNums\":7", "topicQueueMappingByBroker");
    }

    @Test
    void aTopicThatGoesByAbsenceTakesItsMappingAlong() {
        node.log.append(new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true)), false));
        registers(1, 1);
        for (int arrival = 0; arrival < 3; arrival++) {
            node.register(broker("b").versioned(2).with("b", "c1"));
        }
        assertThat(node.log.views().view().topic(new BrokerName("b"), TOPIC)).isNull();

        node.register(broker("b").versioned(3).with("static"));

        assertThat(route()).doesNotContain("topicQueueMappingByBroker");
    }

    private void registers(long version, int mappingEpoch) {
        maps(broker("b").versioned(version).with("static"), mappingEpoch);
    }

    /** Sends a registration with the static topic's mapping, whether or not it has the topic. */
    private void maps(Brokers broker, int mappingEpoch) {
        String body = TestNode.body(broker, 0)
                .replace(
                        "\"topicQueueMappingInfoMap\":{}",
                        "\"topicQueueMappingInfoMap\":{\"static\":{\"bname\":\"b\",\"currIdMap\":{0:0},"
                                + "\"dirty\":false,\"epoch\":" + mappingEpoch
                                + ",\"scope\":\"__global__\",\"topic\":\"static\",\"totalQueues\":1}}");
        assertThat(node.ask(TestNode.request(broker, body, 0)).answer().code()).isZero();
    }

    private String route() {
        return StandardCharsets.UTF_8
                .decode(node.log
                        .views()
                        .view()
                        .route(TOPIC, true, null)
                        .orElseThrow()
                        .buffer())
                .toString();
    }
}
