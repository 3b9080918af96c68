package io.github.raftns.namesrv.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static io.github.raftns.namesrv.testing.Brokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.admission.AdmissionLimits;
import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.DeleteTopic;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeTry;

/**
 * Tests that parsing only the changed topics of a large table gives the same state as parsing all of it. The reference
 * node gets every body with a leading blank, which disables the fast parser.
 */
class ChangedTablesTest {
    private static final BrokerName NAME = new BrokerName("b");
    private static final int TOPICS = 2 * TopicChecksumCache.TOPICS_MIN;
    private static final int STEPS = 25;

    private TestNode node;
    private TestNode other;
    private List<ReportedTopic> topics;
    private Set<ReportedTopic> said;
    private int created;
    private int counter;

    @BeforeTry
    void begin() {
        node = new TestNode();
        other = new TestNode();
        said = Set.of();
        created = 0;
        counter = 0;
        topics = new ArrayList<>(
                IntStream.range(0, TOPICS).mapToObj(i -> topic("topic-" + i, 4)).toList());
    }

    @Property(tries = 200)
    void theStateIsThatOfWholeTablesWhateverHappensBetweenThem(@ForAll long seed) {
        Random random = new Random(seed);
        registers(random);
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(10)) {
                case 0 -> appended(new DeleteTopic(any(random).name(), null));
                case 1 -> appended(
                        new RegisterBroker(broker("b", 1 + random.nextInt(2)).registration(), null, true, 0));
                case 2 -> put(any(random).name(), 1 + random.nextInt(8));
                case 3 -> heardElsewhere(any(random));
                case 4 -> {
                    change(random);
                    random.ints(3, 0, topics.size()).forEach(i -> heardElsewhere(topics.get(i)));
                    registers(random);
                }
                default -> {
                    change(random);
                    registers(random);
                }
            }
            assertThat(shown(node)).as("seed %d, step %d", seed, step).isEqualTo(shown(other));
        }
    }

    /** Whether a second broker is admitted reveals how much memory a registration holds while it waits for the log. */
    @Example
    void onlyWhatChangedIsUnpacked() {
        long whole = TestNode.body(broker("b").with(topics), 0).length() + 320L * TOPICS;
        node = new TestNode(new AdmissionLimits(8, whole, whole, 8, 8, 8, 8));
        Brokers other = broker("c").with(topics.subList(0, TOPICS / 2));
        asks(broker("b").versioned(1).with(topics));
        node.log.hold();
        RecordedCall first = asks(other);
        assertThat(first.isAnswered()).as("there is room for half a table").isFalse();
        node.log.release();
        asks(broker("b").versioned(1).with(topics)); // is read once more, and then known
        topics.set(7, topic("topic-7", 9));

        node.log.hold();
        asks(broker("b").versioned(2).with(topics));
        RecordedCall beside = asks(other.versioned(9));
        node.log.release();

        assertThat(beside.answer().code()).isZero();
    }

    private RecordedCall asks(Brokers broker) {
        return node.ask(TestNode.request(broker, TestNode.body(broker, 0), 0));
    }

    /** Another node was told of it before these two. */
    private void heardElsewhere(ReportedTopic topic) {
        appended(new RegisterBroker(
                broker("b").versioned(counter).with(List.of(topic)).registration(), null, true, 0));
    }

    private ReportedTopic any(Random random) {
        return topics.get(random.nextInt(topics.size()));
    }

    /** A few topics get other queues, come, go, or change places. */
    private void change(Random random) {
        for (int change = random.nextInt(4); change >= 0; change--) {
            int place = random.nextInt(topics.size());
            switch (random.nextInt(4)) {
                case 0 -> topics.add(place, topic("new-" + ++created, 4));
                case 1 -> topics.remove(place);
                case 2 -> topics.add(topics.remove(place));
                default -> topics.set(place, topic(topics.get(place).name().value(), 1 + random.nextInt(8)));
            }
        }
    }

    /**
     * A version that grows without a change is covered by {@link SteadyRegistrationsTest}: when it is stored depends on
     * how often the whole table was parsed.
     */
    private void registers(Random random) {
        Set<ReportedTopic> table = Set.copyOf(topics);
        counter += table.equals(said) || random.nextInt(8) == 0 ? 0 : 1;
        said = table;
        Brokers broker = broker("b").versioned(counter).with(topics);
        String body = TestNode.body(broker, 0);
        assertThat(node.ask(TestNode.request(broker, body, 0)).answer().code()).isZero();
        assertThat(other.ask(TestNode.request(broker, " " + body, 0)).answer().code())
                .isZero();
    }

    private void put(TopicName topic, int queues) {
        for (TestNode each : List.of(node, other)) {
            each.ask(new RegisterTopicRequest(
                    topic, List.of(new RouteQueues(NAME, queues, queues, new Permission(6), 0))));
        }
    }

    private void appended(Command command) {
        node.log.append(command);
        other.log.append(command);
    }

    private static String shown(TestNode node) {
        RouteView view = node.log.window().view();
        return view.topicsOf(NAME).stream()
                .sorted()
                .map(topic -> topic + "=" + view.topic(NAME, topic).config().readQueues())
                .collect(Collectors.joining(" "));
    }
}
