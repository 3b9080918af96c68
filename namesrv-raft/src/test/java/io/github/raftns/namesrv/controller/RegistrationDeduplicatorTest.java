package io.github.raftns.namesrv.controller;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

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
    private static final RegistrationHash WORDING = new RegistrationHash(1, 2);

    private final TestNode node = new TestNode();

    @Test
    void whatItWasNotToldMustBeSent() {
        assertUnheard(offer(WORDING));
        register(BROKER, WORDING);
        assertUnheard(offer(new RegistrationHash(1, 3)));
    }

    @Test
    void whatItWasToldAndStandsNeedNotBe() {
        register(BROKER, WORDING);

        assertThat(said(offer(WORDING))).isInstanceOf(Outcome.Unchanged.class);
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void anOfferWaitsForWhatIsUnderWay() {
        node.log.hold();
        register(BROKER, WORDING);
        CompletableFuture<Outcome> offer = offer(WORDING);
        assertThat(offer).isNotDone();

        node.log.release();

        assertThat(said(offer)).isInstanceOf(Outcome.Unchanged.class);
    }

    @Test
    void whatCameToNothingMustBeSent() {
        node.log.answerNextWith(new Outcome.Refused(Refusal.TABLE_FULL, "full"));
        register(BROKER, WORDING);

        assertUnheard(offer(WORDING));
    }

    @Test
    void whatHasGoneMustBeSentAgain() {
        register(BROKER, WORDING);
        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));

        assertUnheard(offer(WORDING));
    }

    @Test
    void onlyTheLastWordOfABrokerCounts() {
        register(BROKER, WORDING);
        register(BROKER.with("t2").versioned(2), null);

        assertUnheard(offer(WORDING));
    }

    @Test
    void whatWasToldInAFormerTermMustBeSent() {
        register(BROKER, WORDING);
        node.leadership.publish(Nodes.leads(Nodes.N1, 2));

        assertUnheard(offer(WORDING));
    }

    @Test
    void whatThisNodeStillHasToReadIsWaitedFor() {
        Runnable decided = node.controller.expect(B, WORDING);
        Runnable another = node.controller.expect(B, WORDING);
        assertThat(said(offer(WORDING))).isInstanceOf(Outcome.Overloaded.class);

        decided.run();
        assertThat(said(offer(WORDING))).isInstanceOf(Outcome.Overloaded.class);

        another.run();
        assertUnheard(offer(WORDING));
    }

    @Test
    void whileManyAreReadNoOtherIsAskedFor() {
        List<Runnable> read = IntStream.range(0, 2)
                .mapToObj(i -> node.controller.expect(broker("b" + i).identity().key(), WORDING))
                .toList();
        assertThat(said(offer(WORDING))).isInstanceOf(Outcome.Overloaded.class);

        read.get(1).run();

        assertUnheard(offer(WORDING));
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
    void aLargeOneWhoseTurnComesTooLateIsNotApplied() {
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
        assertThat(node.controller.handle(new ControllerRequest.Register(broker.registration(), null, hash)))
                .isNotNull();
    }

    private CompletableFuture<Outcome> offer(RegistrationHash hash) {
        return node.controller.handle(new ControllerRequest.Offer(B, hash)).toCompletableFuture();
    }

    private Outcome said(CompletableFuture<Outcome> offer) {
        node.time.advance(Duration.ZERO); // liveness has a thread of its own
        assertThat(offer).isDone();
        return offer.join();
    }

    private void assertUnheard(CompletableFuture<Outcome> word) {
        assertThat(said(word)).isInstanceOfSatisfying(Outcome.Refused.class, refused -> assertThat(refused.reason())
                .isEqualTo(Refusal.BODY_REQUIRED));
    }
}
