package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.time.Duration;
import java.util.List;

/** Does to groups of stock brokers what operators and elections do, while the {@link FaultInjector} injects its faults. */
final class RouteChanges {
    private enum Kind {
        UPDATE,
        DELETE_ON_BROKER,
        DELETE_IN_NAME_SERVER,
        DELETE_EVERYWHERE,
        WIPE,
        ELECTION,
        ELECTION_DURING_PAUSE
    }

    private static final int TOPIC_NAMES = 8;

    private final SimulatedCluster scene;
    private final EventScheduler world;

    RouteChanges(SimulatedCluster scene) {
        this.scene = scene;
        this.world = scene.world();
    }

    /** Makes a change every second or two until that time. */
    void runUntil(long end) {
        if (world.now() >= end) {
            return;
        }
        SimulatedBroker broker = any(scene.truth().brokers());
        if (isServing(broker)) {
            change(any(List.of(Kind.values())), broker);
        }
        world.after(world.between(10, 3_000) * EventScheduler.MILLI, () -> runUntil(end));
    }

    private void change(Kind kind, SimulatedBroker broker) {
        ReportedTopic topic = anyTopic();
        BrokerIdentity identity = broker.identities().get(0);
        world.tell(() -> kind + " of " + identity + ", " + topic.name());
        switch (kind) {
            case UPDATE -> {
                TopicSet update = TopicSet.of(topic).over(world.chance(0.5) ? TopicSet.of(anyTopic()) : TopicSet.EMPTY);
                broker.changeTable(update.over(TopicSet.of(broker.table())).toList(), update.toList());
            }
            case DELETE_ON_BROKER -> delete(broker, topic.name());
            case DELETE_IN_NAME_SERVER -> scene.propose(new DeleteTopic(topic.name(), null));
            case DELETE_EVERYWHERE -> {
                scene.truth().brokers().stream()
                        .filter(RouteChanges::isServing)
                        .forEach(each -> delete(each, topic.name()));
                scene.propose(new DeleteTopic(topic.name(), null));
            }
            case WIPE -> scene.propose(new ChangePermission(identity.name(), world.chance(0.3), 0));
            case ELECTION -> elect(broker);
            case ELECTION_DURING_PAUSE -> {
                SimulatedNode node = any(scene.nodes());
                if (node.isRunning() && isServing(masterOf(broker))) {
                    node.pause(500 * EventScheduler.MILLI);
                    masterOf(broker).register();
                    world.after(100 * EventScheduler.MILLI, () -> elect(broker));
                }
            }
        }
    }

    private static void delete(SimulatedBroker broker, TopicName topic) {
        broker.changeTable(TopicSet.of(broker.table()).without(List.of(topic)).toList(), List.of());
    }

    /** The new master registers at once, and the former one a little later. */
    private void elect(SimulatedBroker slave) {
        SimulatedBroker master = masterOf(slave);
        if (master != slave && isServing(slave)) {
            master.takeId(slave.id() % 2 + 1);
            slave.takeId(0);
            slave.register();
            master.time().after(Duration.ofMillis(world.between(1, 2_000)), master::register);
        }
    }

    private SimulatedBroker masterOf(SimulatedBroker broker) {
        return scene.truth().brokers().stream()
                .filter(each -> each.group() == broker.group() && each.id() == 0)
                .findFirst()
                .orElseThrow();
    }

    private static boolean isServing(SimulatedBroker broker) {
        return broker.state() == SimulatedBroker.State.RUNNING && !broker.hasUnregistered();
    }

    private ReportedTopic anyTopic() {
        return Brokers.topic(
                "t" + world.random().nextInt(TOPIC_NAMES), 1 + world.random().nextInt(8));
    }

    private <T> T any(List<T> choices) {
        return choices.get(world.random().nextInt(choices.size()));
    }
}
