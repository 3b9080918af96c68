package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static io.github.raftns.namesrv.testing.Brokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that what one broker sends on one connection takes effect in that order. */
class RequestOrderTest {
    private static final Brokers MASTER = broker("b").with("t");
    private static final Brokers AS_SLAVE = broker("b", 1).at(MASTER.address()).with("t");

    private final TestNode node = new TestNode();

    @BeforeEach
    void makeTheMastersRegistrationAKnownRepeat() {
        List.of(MASTER, MASTER, MASTER).forEach(node::register);
        node.workers.pause();
    }

    @Test
    void aKnownRepeatDoesNotOvertakeAChangeOfTheId() {
        node.register(AS_SLAVE);
        RecordedCall repeat = node.register(MASTER);
        assertThat(repeat.isAnswered()).isFalse();

        node.workers.resume();

        assertThat(repeat.answer().code()).isZero();
        assertThat(group().replicas()).containsOnlyKeys(BrokerId.MASTER);
    }

    @Test
    void theLastOfManyAlternatingRegistrationsWins() {
        List<RecordedCall> calls = IntStream.rangeClosed(1, 101)
                .mapToObj(queues -> node.register(queues % 2 == 0 ? MASTER : MASTER.with(List.of(topic("t", queues)))))
                .toList();

        node.workers.resume();

        assertThat(calls).allMatch(call -> call.answer().code() == 0);
        assertThat(node.log.views().view().topic(group().name(), new TopicName("t")))
                .isEqualTo(topic("t", 101));
    }

    @Test
    void aRegistrationBehindAnUnregisterBehindARegistrationStays() {
        node.register(MASTER.versioned(2));
        RecordedCall unregister = node.ask(new UnregisterBrokerRequest(MASTER.identity()));
        RecordedCall again = node.register(MASTER);

        node.workers.resume();

        assertThat(unregister.answer().code()).isZero();
        assertThat(again.answer().code()).isZero();
        assertThat(group().replicas().get(BrokerId.MASTER).epoch()).isGreaterThan(new Epoch(1));
    }

    @Test
    void aNativeUnregisterBehindASlowRegistrationStillRemovesIt() {
        node.workers.resume();
        node.log.pause();
        node.askExtended(TestNode.request(MASTER.versioned(2), 0));
        RecordedCall unregister = node.askExtended(new UnregisterBrokerRequest(MASTER.identity()));
        node.time.advance(Duration.ofSeconds(3));

        node.log.resume();

        assertThat(unregister.answer().code()).isZero();
        assertThat(group()).isNull();
    }

    @Test
    void unregistersDoNotGrowTheQueueBeyondItsLimit() {
        node.register(AS_SLAVE);
        UnregisterBrokerRequest unregister = new UnregisterBrokerRequest(MASTER.identity());
        List<RecordedCall> waiting = IntStream.range(1, BrokerRequestQueues.LENGTH_MAX)
                .mapToObj(i -> node.ask(unregister))
                .toList();

        assertThat(waiting).noneMatch(RecordedCall::isAnswered);
        assertThat(node.ask(unregister).answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void aVersionQuerySeesTheRegistrationBeforeIt() {
        Brokers changed = MASTER.versioned(2).with("b", "t");
        node.register(changed);
        RecordedCall query = node.ask(new QueryDataVersionRequest(changed.identity(), changed.version()));

        node.workers.resume();
        node.time.advance(Duration.ZERO);

        assertThat(query.answer().extFields()).containsEntry("changed", "false");
    }

    @Test
    void anotherBrokerOnTheConnectionDoesNotWait() {
        Brokers other = broker("other").with("t");
        node.workers.resume();
        List.of(other, other).forEach(node::register);
        node.workers.pause();
        node.register(AS_SLAVE);

        assertThat(node.register(other).answer().code()).isZero();
    }

    private GroupView group() {
        return node.log.views().view().group(MASTER.identity().name());
    }
}
