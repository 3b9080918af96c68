package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.model.ActingMaster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a broker which only queries its data version is asked for its table until the routes equal it. */
class VersionQueryTest {
    private static final Brokers OLD = broker("b").versioned(1).with("b", "kept", "gone");
    private static final Brokers NEW = broker("b").versioned(2).with("b", "kept");

    private final TestNode node = new TestNode();
    private final RegisteringNode server = new RegisteringNode(node);

    @ParameterizedTest
    @ValueSource(strings = {"kept", "kept,gone"})
    void aFirstRegistrationMayBeAnUpdateUnlessItIsRepeated(String topics) {
        Brokers part = OLD.with(topics.split(",", -1));
        server.register(part);
        assertThat(server.asksForTable(part)).isTrue();

        server.register(part);
        assertThat(server.asksForTable(part)).isFalse();
    }

    @Test
    void anUpdateOfSeveralTopicsDoesNotHideOneThatFailed() {
        server.register(NEW);
        server.registerInVain(NEW.versioned(3).with("lost"));
        server.register(NEW.versioned(4).with("x", "y"));
        Brokers now = NEW.versioned(4).with("b", "kept", "lost", "x", "y");
        assertThat(server.asksForTable(now)).isTrue();

        server.register(now);
        assertThat(server.asksForTable(now)).isFalse();
    }

    @Test
    void aVersionThatAnotherNodeHasStoredProvesNothingHere() {
        server.register(OLD);
        server.register(new TestPeer(2), NEW.with("kept"));

        assertThat(server.asksForTable(NEW)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"ENABLED", "DISABLED"})
    void noSlaveChangesTheTopicsOfASilentMaster(ActingMaster acting) {
        Brokers slave = broker("b", 1).acting(acting).with(List.of(Brokers.topic("kept", 1)));
        server.register(OLD, slave);
        assertThat(server.asksForTable(OLD)).isFalse();
        assertThat(server.asksForTable(slave)).isFalse();

        ReplicaRecord master = server.view().replica(OLD.identity().key());
        node.log.append(new FenceBroker(master.key(), master.epoch(), node.log.term(), FenceCause.MERELY_SILENT, 0));
        server.register(slave);
        node.log.append(new UnfenceBroker(master.key(), master.epoch(), node.log.term()));
        assertThat(server.view().topicsOf(RegisteringNode.B).toList()).doesNotContain(Brokers.topic("kept", 1));
        assertThat(server.asksForTable(OLD)).isFalse();
    }

    @Test
    void aBrokerWhoseIdHasChangedIsAsked() {
        Brokers slave = broker("b", 1);
        server.register(OLD, slave);

        assertThat(server.asksForTable(broker("b", 2).at(slave.address()))).isTrue();
    }

    @Test
    void aBrokerIsAskedForItsTableUntilASurplusTopicIsDropped() {
        server.register(OLD);
        for (int period = 0; period < 4; period++) {
            assertThat(server.asksForTable(NEW)).isTrue();
            server.register(NEW);
        }

        assertThat(server.topics()).doesNotContain("gone");
        assertThat(server.asksForTable(NEW)).isFalse();
    }
}
