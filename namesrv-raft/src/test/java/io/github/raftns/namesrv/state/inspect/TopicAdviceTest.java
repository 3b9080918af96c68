package io.github.raftns.namesrv.state.inspect;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no advised command changes more of a topic than its sentence says. */
class TopicAdviceTest {
    private static final TopicName ORDERS = new TopicName("orders");

    private final InspectedNode cluster = new InspectedNode(50_000);

    @Test
    void aDeletedTopicReturnsOnlyToItsMasterWithSettingsThatTheUserGives() {
        cluster.register(broker("a").with("other"));
        cluster.register(broker("b").with("orders"));
        cluster.delete("orders");

        assertThat(advice("orders"))
                .endsWith(": mqadmin updateTopic -b b-0:10911 -t orders"
                        + " -r <READ_QUEUES> -w <WRITE_QUEUES> -a <ATTRIBUTES>");
    }

    @Test
    void aDeletionFromSeveralMastersIsUndoneOnEach() {
        cluster.register(broker("a").with("orders"));
        cluster.register(broker("b").with("orders"));
        cluster.delete("orders");

        assertThat(advice("orders")).contains("on each of these masters", "-b <MASTER_ADDRESS>");
    }

    @Test
    void aCopyReachesEveryMasterOfTheSourcesClusterThatLacksTheTopic() {
        cluster.register(broker("a").with("orders"));
        cluster.register(broker("b").with("other"));
        cluster.register(broker("c").with("other"));
        cluster.register(broker("d").in("c2").with("orders"));
        cluster.register(broker("e").in("c2").with("other"));

        assertThat(advice("orders"))
                .endsWith(
                        "see the plan that copies it to b, c: ns topics spread --from a --to b --to c --topic orders");
    }

    @Test
    void noCommandAddsQueuesToAnOrderedTopic() {
        register(broker("a"), new TopicConfig(ORDERS, 16, 16, Permission.of(6), 0), OrderMark.FIFO);
        cluster.register(broker("b").with("other"));

        assertThat(advice("orders")).contains("would move its keys").doesNotContain("spread", "updateTopic");
    }

    @ParameterizedTest
    @CsvSource({
        "16, 12, 4, 0, -r 16 -w 12 -p 6",
        "16, 12, 3, 3, -r 16 -w 12 -p 7 -u true -s true",
        "16, 0, 6, 0, -r 16 -w <QUEUES> -p 6"
    })
    void openingATopicKeepsItsQueuesAndFlags(int read, int write, int permission, int flags, String options) {
        register(broker("a"), new TopicConfig(ORDERS, read, write, Permission.of(permission), flags), null);

        assertThat(advice("orders")).endsWith(": mqadmin updateTopic -b a-0:10911 -t orders " + options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders ", "a'; b"})
    void aNameThatBrokersRefuseGetsNoCommand(String topic) {
        cluster.register(broker("a").with("orders"));

        assertThat(advice(topic)).contains("only letters").doesNotContain("mqadmin");
    }

    @ParameterizedTest
    @CsvSource({"a|b, -t 'a|b' -r <QUEUES>", "-b, --topic=-b -r <QUEUES>"})
    void aNewTopicsNameIsNeitherAPipeNorAnOption(String topic, String words) {
        cluster.register(broker("a").with("orders"));

        assertThat(advice(topic)).contains(words);
    }

    private void register(Brokers broker, TopicConfig topic, OrderMark mark) {
        Brokers reporting = broker.with(List.of(new ReportedTopic(topic, null, mark)));
        cluster.node.log.append(new RegisterBroker(reporting.registration(), null, true, 0));
    }

    private String advice(String topic) {
        return cluster.explain(topic).getFindings(0).getAdvice();
    }
}
