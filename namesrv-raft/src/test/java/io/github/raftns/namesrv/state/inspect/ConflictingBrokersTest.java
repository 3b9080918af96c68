package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.StatusRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConflictingBrokersTest {
    private static final Brokers ONE =
            Brokers.broker("a").at("127.255.255.255:1").with("orders");
    private static final Brokers OTHER =
            Brokers.broker("a").at("127.255.255.255:2").with("audit");

    private final InspectedNode cluster = new InspectedNode(500_000);

    @BeforeEach
    void registerTwoBrokersOfOneName() {
        cluster.register(Brokers.broker("b").with("billing"));
        cluster.register(ONE);
        cluster.register(OTHER);
    }

    @Test
    void theStatusAndTheTopicsOfEitherBrokerNameBothAddresses() {
        assertThat(conflicts()).singleElement().satisfies(conflict -> {
            assertThat(conflict.getBroker()).isEqualTo("a");
            assertThat(conflict.getDetail()).contains("a with id 0: 127.255.255.255:1 ", " and 127.255.255.255:2 ");
            assertThat(cluster.explain("orders").getFindingsList()).contains(conflict);
            assertThat(cluster.explain("audit").getFindingsList()).contains(conflict);
            assertThat(cluster.explain("billing").getFindingsList()).doesNotContain(conflict);
        });
    }

    @Test
    void theReportEndsWhenNeitherBrokerTakesTheNameAgain() {
        cluster.node.time.advance(ConflictingBrokers.CURRENT_FOR);
        assertThat(conflicts()).hasSize(1);

        cluster.node.time.advance(Duration.ofSeconds(1));
        assertThat(conflicts()).isEmpty();
    }

    @Test
    void theReportEndsAtOnceWhenOneBrokerBecomesASlave() {
        assertThat(conflicts()).hasSize(1);

        cluster.register(Brokers.broker("a", 1).at("127.255.255.255:1"));

        assertThat(conflicts()).isEmpty();
    }

    private List<Finding> conflicts() {
        return cluster.status(StatusRequest.newBuilder().setWithGroups(true)).getNameConflictsList();
    }
}
