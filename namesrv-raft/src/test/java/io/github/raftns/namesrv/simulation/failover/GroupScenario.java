package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Gives tests a group of modelled brokers that are in sync. */
abstract class GroupScenario {
    FailoverWorld world;
    ModelGroup group;

    /** The first master. */
    ModelBroker master;

    /** The slave that loses a tie. */
    ModelBroker slave;

    void start(BrokerSettings settings) {
        start(new FailoverWorld(new Random(1)), settings);
    }

    void start(FailoverWorld given, BrokerSettings settings) {
        world = given;
        group = world.add(FailoverWorld.NAME.value(), settings);
        world.pass(60_000);
        assertThat(group.row().roles().inSync()).hasSize(settings.replicas());
        master = master();
        slave = slaves().get(settings.replicas() - 2);
        world.notified.clear();
    }

    ModelBroker master() {
        return group.brokers.stream()
                .filter(broker -> broker.id == group.row().roles().master())
                .findFirst()
                .orElseThrow();
    }

    List<ModelBroker> slaves() {
        return group.brokers.stream()
                .filter(broker -> broker != master())
                .sorted(Comparator.comparingLong(broker -> broker.id))
                .toList();
    }

    /** Leaves the dead master as the only replica of the SyncStateSet. */
    void killMasterAfterItsSlaves() {
        slaves().forEach(ModelBroker::kill);
        world.pass(5_000);
        master.kill();
    }

    /** Registers a broker of the group that sends nothing else. */
    void register(long id, String address, long stateVersion) {
        slave.client.register(Brokers.broker(group.name.value(), id)
                .at(address)
                .versioned(new DataVersion(stateVersion, 1, 1))
                .with(group.name.value(), "orders"));
    }

    /** Registers the broker under its lasting id, asserts that this succeeds, and returns the master that is named. */
    Optional<String> masterToldTo(ModelBroker broker) {
        CompletableFuture<Response> reply = ((DirectClient) broker.client)
                .replyTo(Brokers.broker(group.name.value(), broker.id).at(broker.address))
                .toCompletableFuture();
        while (!reply.isDone()) {
            world.pass(1);
        }
        assertThat(reply.join().code()).as(reply.join().remark()).isEqualTo(ResponseCode.SUCCESS);
        return RegistrationRequests.masterIn(reply.join());
    }

    int code(Kind kind, long id) {
        return world.ask(request(kind, id)).getCode();
    }

    void assertStaysFor(long millis) {
        world.pass(millis);
        assertThat(master()).isSameAs(master);
        assertThat(group.row().roles().masterEpoch()).isOne();
    }

    void assertReplacedBetween(long earliestMillis, long latestMillis) {
        assertStaysFor(earliestMillis);
        world.pass(latestMillis - earliestMillis);
        assertThat(master()).isNotSameAs(master);
    }

    /** Asserts that this broker runs as the master, is routed, and has every acknowledged message. */
    void assertServes(ModelBroker broker) {
        assertThat(broker.isElectedMaster())
                .as("%s is the master of %s", broker.address, broker.group.row())
                .isTrue();
        assertThat(broker.group.routedMaster()).contains(broker.address);
        broker.group.checkMessagesOf(broker);
        assertThat(world.violations).isEmpty();
    }
}
