package io.github.raftns.namesrv.state.view;

import static io.github.raftns.namesrv.state.view.Rows.at;
import static io.github.raftns.namesrv.state.view.Rows.flagged;
import static io.github.raftns.namesrv.state.view.Rows.group;
import static io.github.raftns.namesrv.state.view.Rows.replica;
import static io.github.raftns.namesrv.state.view.Rows.replicaGone;
import static io.github.raftns.namesrv.state.view.Rows.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Byte for byte. */
class ListingsTest {
    private final RouteViewHolder views = new RouteViewHolder();
    private long index;

    @Test
    void listsOfNothingAreEmptyAndNameNoBroker() {
        assertThat(cluster("CL")).isEqualTo("{\"topicList\":[]}");
        assertThat(unit(UnitTopicsRequest.Kind.UNIT_TOPICS)).isEqualTo("{\"topicList\":[]}");
        assertThat(system()).isEqualTo("{\"topicList\":[]}");
    }

    @Test
    void topicsOfAClusterAreThoseOfItsBrokerNamesSorted() {
        publish(
                group("b2", "A", 1, false),
                replica("b2", 0, "h2:1").cluster("A").put(),
                topic("b2", "Z"),
                topic("b2", "T"),
                group("b1", "A", 1, false),
                replica("b1", 0, "h1:1").cluster("A").put(),
                topic("b1", "T"),
                topic("b1", "\u00fc/\""),
                group("b3", "B", 1, false),
                replica("b3", 0, "h3:1").cluster("B").put(),
                topic("b3", "U"));

        assertThat(cluster("A")).isEqualTo("{\"topicList\":[\"T\",\"Z\",\"\u00fc/\\\"\"]}");
        assertThat(cluster("B")).isEqualTo("{\"topicList\":[\"U\"]}");
        assertThat(cluster("a")).isEqualTo("{\"topicList\":[]}");
    }

    @Test
    void aBrokerNameOfTwoClustersShowsItsTopicsInBoth() {
        publish(
                group("b1", "A", 1, false),
                replica("b1", 0, "h:1").cluster("A").put(),
                replica("b1", 1, "h:2").cluster("B").put(),
                topic("b1", "T"));

        assertThat(cluster("A")).isEqualTo("{\"topicList\":[\"T\"]}");
        assertThat(cluster("B")).isEqualTo("{\"topicList\":[\"T\"]}");
    }

    @Test
    void aBrokerNameLeavesItsFirstClusterWithItsLastReplicaThere() {
        publish(
                group("b1", "A", 1, false),
                replica("b1", 0, "h:1").cluster("B").put(),
                replica("b1", 1, "h:2").cluster("A").put(),
                topic("b1", "T"));
        assertThat(text(views.view().clusterInfo())).contains("\"cluster\":\"A\"");

        publish(replica("b1", 1, "h:2").cluster("B").put());

        assertThat(text(views.view().clusterInfo()))
                .contains("\"cluster\":\"B\"")
                .doesNotContain("\"A\"");
        assertThat(cluster("A")).isEqualTo("{\"topicList\":[]}");
        assertThat(cluster("B")).isEqualTo("{\"topicList\":[\"T\"]}");
    }

    @Test
    void topicsOfABrokerNameWithoutReplicasAreListedNowhere() {
        publish(group("b1"), replica("b1", 0, "h:1").put(), flagged("b1", "T", 1));
        assertThat(cluster("CL")).contains("\"T\"");

        publish(replicaGone("b1", 0));

        assertThat(cluster("CL")).isEqualTo("{\"topicList\":[]}");
        assertThat(unit(UnitTopicsRequest.Kind.UNIT_TOPICS)).isEqualTo("{\"topicList\":[]}");
        assertThat(system()).isEqualTo("{\"topicList\":[]}");
    }

    @Test
    void unitListsGoByTheTwoBitsOfTheSystemFlags() {
        publish(
                group("b1"),
                replica("b1", 0, "h:1").put(),
                flagged("b1", "none", 0),
                flagged("b1", "unit", 1),
                flagged("b1", "sub", 2),
                flagged("b1", "both", 3),
                flagged("b1", "other", 4));

        assertThat(unit(UnitTopicsRequest.Kind.UNIT_TOPICS)).isEqualTo("{\"topicList\":[\"both\",\"unit\"]}");
        assertThat(unit(UnitTopicsRequest.Kind.UNIT_SUBSCRIBED)).isEqualTo("{\"topicList\":[\"both\",\"sub\"]}");
        assertThat(unit(UnitTopicsRequest.Kind.UNIT_SUBSCRIBED_NOT_UNIT)).isEqualTo("{\"topicList\":[\"sub\"]}");
    }

    @Test
    void theFirstBrokerNameWithAReplicaSpeaksForTheFlagsOfItsTopic() {
        publish(
                group("b1"),
                replica("b1", 0, "h1:1").put(),
                flagged("b1", "T", 1),
                group("b2"),
                replica("b2", 0, "h2:1").put(),
                flagged("b2", "T", 0));
        assertThat(unit(UnitTopicsRequest.Kind.UNIT_TOPICS)).isEqualTo("{\"topicList\":[\"T\"]}");

        publish(replicaGone("b1", 0));
        assertThat(unit(UnitTopicsRequest.Kind.UNIT_TOPICS)).isEqualTo("{\"topicList\":[]}");
    }

    @Test
    void systemTopicsAreNamesOfClustersAndBrokersAndOneAddressToAsk() {
        publish(
                group("b2", "b1", 1, false),
                replica("b2", 0, "h2:1").cluster("b1").put(),
                topic("b2", "T"),
                group("b1", "A", 1, false),
                replica("b1", 3, "h1:3").cluster("A").put(),
                replica("b1", 2, "h1:2").cluster("A").put());

        assertThat(system())
                .as("a name that is a cluster and a broker is written once")
                .isEqualTo("{\"brokerAddr\":\"h1:2\",\"topicList\":[\"A\",\"b1\",\"b2\"]}");
    }

    private void publish(RouteChange... changes) {
        index++;
        views.publish(at(index), List.of(changes));
    }

    private String cluster(String name) {
        return text(views.view().topicsOfCluster(new ClusterName(name)));
    }

    private String unit(UnitTopicsRequest.Kind kind) {
        return text(views.view().unitTopics(kind));
    }

    private String system() {
        return text(views.view().systemTopics(AddressView.REGISTERED));
    }

    private static String text(EncodedBody body) {
        return new String(body.toByteArray(), StandardCharsets.UTF_8);
    }
}
