package io.github.raftns.namesrv.controller;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.command.UnregisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a leader says of registrations that other nodes offer it. */
class RegistrationDeduplicatorTest {
    private static final Brokers BROKER = broker("b").with("t1");
    private static final BrokerKey B = BROKER.identity().key();
    private static final RegistrationHash HASH = new RegistrationHash(1, 2);

    private final TestNode node = new TestNode();

    @Test
    void anUnknownRegistrationMustBeSent() {
        assertBodyRequired(offer(HASH));
        register(BROKER, HASH);
        assertBodyRequired(offer(new RegistrationHash(1, 3)));
    }

    @Test
    void aKnownRegistrationThatIsStillValidNeedNotBeSent() {
        register(BROKER, HASH);

        assertThat(outcomeOf(offer(HASH))).isInstanceOf(Outcome.Unchanged.class);
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void anOfferWaitsForWhatIsInFlight() {
        node.log.hold();
        register(BROKER, HASH);
        CompletableFuture<Outcome> offer = offer(HASH);
        assertThat(offer).isNotDone();

        node.log.release();

        assertThat(outcomeOf(offer)).isInstanceOf(Outcome.Unchanged.class);
    }

    @Test
    void whatCameToNothingMustBeSent() {
        node.log.answerNextWith(new Outcome.Refused(Refusal.TABLE_FULL, "full"));
        register(BROKER, HASH);

        assertBodyRequired(offer(HASH));
    }

    @Test
    void whatHasGoneMustBeSentAgain() {
        register(BROKER, HASH);
        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));

        assertBodyRequired(offer(HASH));
    }

    @Test
    void onlyTheLastRegistrationOfABrokerCounts() {
        register(BROKER, HASH);
        register(BROKER.with("t2").versioned(2), null);

        assertBodyRequired(offer(HASH));
    }

    @Test
    void whatWasReceivedInAFormerTermMustBeSent() {
        register(BROKER, HASH);
        node.leadership.publish(Nodes.leads(Nodes.N1, 2));

        assertBodyRequired(offer(HASH));
    }

    @Test
    void whatThisNodeStillHasToReadIsWaitedFor() {
        Runnable decided = node.controller.expect(B, HASH);
        Runnable another = node.controller.expect(B, HASH);
        assertThat(outcomeOf(offer(HASH))).isInstanceOf(Outcome.Overloaded.class);

        decided.run();
        assertThat(outcomeOf(offer(HASH))).isInstanceOf(Outcome.Overloaded.class);

        another.run();
        assertBodyRequired(offer(HASH));
    }

    @Test
    void whileManyAreReadNoOtherIsAskedFor() {
        List<Runnable> read = IntStream.range(0, 2)
                .mapToObj(i -> node.controller.expect(broker("b" + i).identity().key(), HASH))
                .toList();
        assertThat(outcomeOf(offer(HASH))).isInstanceOf(Outcome.Overloaded.class);

        read.get(1).run();

        assertBodyRequired(offer(HASH));
    }

    @Test
    void aFewLargeOnesAreInTheLogAtOnceAndTheOthersFollow() {
        String[] topics = IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toArray(String[]::new);
        node.log.hold();
        for (int i = 0; i < 6; i++) {
            register(broker("b" + i).with(topics), new RegistrationHash(0, i));
        }
        assertThat(node.log.waiting()).isEqualTo(2);

        node.log.release();

        assertThat(node.log.entries())
                .map(entry ->
                        ((RegisterBroker) entry).registration().broker().name().value())
                .containsExactlyInAnyOrder("b0", "b1", "b2", "b3", "b4", "b5");
    }

    @Test
    void aLargeOneThatWaitedTooLongIsNotApplied() {
        String[] topics = IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toArray(String[]::new);
        node.log.hold();
        for (int i = 0; i < 3; i++) {
            register(broker("b" + i).with(topics), new RegistrationHash(0, i));
        }
        node.time.advance(Duration.ofSeconds(6));

        node.log.release();

        assertThat(node.log.entries()).hasSize(2);
    }

    private void register(Brokers broker, RegistrationHash hash) {
        assertThat(node.controller.handle(
                        new ControllerRequest.Register(broker.registration(), null, hash, Arrival.USUAL)))
                .isNotNull();
    }

    private CompletableFuture<Outcome> offer(RegistrationHash hash) {
        return node.controller.handle(new ControllerRequest.Offer(B, hash)).toCompletableFuture();
    }

    private Outcome outcomeOf(CompletableFuture<Outcome> offer) {
        node.time.advance(Duration.ZERO); // liveness has a thread of its own
        assertThat(offer).isDone();
        return offer.join();
    }

    private void assertBodyRequired(CompletableFuture<Outcome> result) {
        assertThat(outcomeOf(result))
                .isInstanceOfSatisfying(Outcome.Refused.class, refused -> assertThat(refused.reason())
                        .isEqualTo(Refusal.BODY_REQUIRED));
    }
}
