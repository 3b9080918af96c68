package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Connection;
import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Replies;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks the facts for which an eviction is due, and then the same facts without one of its conditions. */
class EvictionConditionsTest {
    private static final LivenessLimits WITHOUT_FENCES = withFenceAfter(0);

    private static final Consumer<Facts> EXPIRED = facts -> facts.lease = new Lease(ago(121), nanos(120), false);
    private static final Consumer<Facts> PRESERVED = facts -> facts.preserved = true;
    private static final Consumer<Facts> UNPROVEN = facts -> facts.proven = false;
    private static final Consumer<Facts> IGNORES_PROBES =
            facts -> facts.probes = new FailedProbes(2, ago(5), false, 0, FailedProbes.Listener.SAME);
    private static final Consumer<Facts> REFUSES =
            facts -> facts.probes = new FailedProbes(2, ago(11), true, ago(11), FailedProbes.Listener.ENDED);
    private static final Consumer<Facts> UNCONFIRMED = facts -> facts.silence = Silence.from(ago(80));

    /** Holds the facts of a broker whose last heartbeat came 12 s ago. */
    private static final class Facts {
        LivenessLimits limits = LivenessLimits.DEFAULT;
        Optional<FenceCause> fence = Optional.empty();
        Lease lease = new Lease(ago(12), nanos(120), false);
        Silence silence = heardAgo(12);
        FailedProbes probes = FailedProbes.NONE;
        Close close = Close.NONE;
        Connection connection = Connection.OPEN;
        OptionalLong lastClose = OptionalLong.empty();
        OptionalLong unansweredClose = OptionalLong.empty();
        AddressUse address = AddressUse.onlyBy(new Epoch(1));
        ProbePath path = ProbePath.ADDRESS;
        boolean proven = true;
        boolean preserved;
        boolean afterStart;
        Optional<Replies> replies = Optional.empty();

        static Facts after(Consumer<Facts> change) {
            Facts facts = new Facts();
            change.accept(facts);
            return facts;
        }

        BrokerFacts build() {
            return new BrokerFacts(
                    fence,
                    lease,
                    silence,
                    probes,
                    close,
                    connection,
                    lastClose,
                    unansweredClose,
                    address,
                    path,
                    proven,
                    preserved,
                    new BrokerFacts.Leader(ago(0), ago(0), afterStart, ago(1), true),
                    replies);
        }
    }

    private enum Reply {
        CONNECTED,
        MISSING,
        LAGGED
    }

    @Test
    void onlyAnExpiryThatTheMembersWereNotAskedAboutGetsASecondLease() {
        assertThat(due(EXPIRED.andThen(PRESERVED))).isEqualTo(new Due.SecondLease());

        assertThat(cause(EXPIRED.andThen(PRESERVED).andThen(asked(EvictionCause.EXPIRED))))
                .contains(EvictionCause.EXPIRED);
        assertThat(cause(takenAgo(3).andThen(PRESERVED))).contains(EvictionCause.ADDRESS_TAKEN);
    }

    @Test
    void anAnswerAtTheAddressUnfencesOnlyAMerelySilentBrokerAndNotWhileTheMembersAreAsked() {
        Consumer<Facts> answers = facts -> {
            facts.fence = Optional.of(FenceCause.MERELY_SILENT);
            facts.silence = facts.silence.afterAnswer(ago(1), false);
        };

        assertThat(due(answers)).isEqualTo(new Due.Unfence());
        assertThat(due(answers.andThen(asked(EvictionCause.EXPIRED)))).isEqualTo(new Due.Nothing());
        assertThat(due(answers.andThen(facts -> facts.fence = Optional.of(FenceCause.SEEMS_GONE))))
                .isEqualTo(new Due.Nothing());
    }

    @Test
    void aBrokerWhoseAddressIsTakenStaysWhileItsAnswerMayBeUnreadOrAMemberIsMissing() {
        EvictionCause taken = EvictionCause.ADDRESS_TAKEN;

        assertThat(cause(takenAgo(6).andThen(asked(taken, Reply.CONNECTED)))).contains(taken);
        assertThat(cause(takenAgo(6).andThen(asked(taken, Reply.LAGGED)))).contains(taken);
        assertThat(cause(takenAgo(6).andThen(asked(taken, Reply.CONNECTED, Reply.LAGGED))))
                .isEmpty();
        assertThat(cause(takenAgo(3).andThen(asked(taken, Reply.MISSING)))).isEmpty();
    }

    @Test
    void aSuccessorReplacesOnlyABrokerThatHasClosedAndHasNoChannel() {
        EvictionCause replaced = EvictionCause.REPLACED;

        assertThat(cause(closedAgo(1).andThen(asked(replaced)))).contains(replaced);
        assertThat(cause(closedAgo(1).andThen(asked(replaced, Reply.CONNECTED))))
                .isEmpty();
        assertThat(cause(IGNORES_PROBES.andThen(asked(replaced)))).isEmpty();
    }

    @Test
    void aBrokerThatStaysDisconnectedIsFencedUnlessAMemberMayHearIt() {
        EvictionCause disconnected = EvictionCause.DISCONNECTED;
        Consumer<Facts> away = closedAgo(80).andThen(facts -> facts.silence = heardAgo(80));

        assertThat(cause(away.andThen(asked(disconnected)))).contains(disconnected);
        assertThat(cause(away.andThen(asked(disconnected, Reply.CONNECTED)))).isEmpty();
        assertThat(cause(away.andThen(asked(disconnected, Reply.LAGGED)))).isEmpty();
        assertThat(cause(away.andThen(facts -> facts.limits = WITHOUT_FENCES))).isEmpty();
        assertThat(cause(away.andThen(facts -> facts.limits = withFenceAfter(90))))
                .isEmpty();
    }

    @Test
    void aSilentBrokerSeemsGoneOnlyAfterACloseOrARestartOfTheNodes() {
        assertThat(next(IGNORES_PROBES.andThen(UNCONFIRMED))).isEqualTo(LivenessState.FENCED_SILENT);
        assertThat(next(IGNORES_PROBES.andThen(closedAgo(12)).andThen(facts -> {
                    facts.connection = Connection.CLOSED_BUT_ANSWERED;
                    facts.unansweredClose = OptionalLong.empty();
                })))
                .isEqualTo(LivenessState.FENCED_GONE);
    }

    @Test
    void silenceCountsOnlyOnAPathThatHasAnswered() {
        assertThat(cause(IGNORES_PROBES)).contains(EvictionCause.SILENT);
        assertThat(cause(IGNORES_PROBES.andThen(facts -> facts.path = ProbePath.LOGGED)))
                .isEmpty();
    }

    @Test
    void aCloseRemovesABrokerIfAProbeHasFailedOrProbesShowNothing() {
        Consumer<Facts> closed = closedAgo(3);

        assertThat(cause(closed)).isEmpty();
        assertThat(cause(closed.andThen(facts -> facts.close = facts.close.afterFailedProbe(ago(2), false))))
                .contains(EvictionCause.HUNG_UP);
        assertThat(cause(closed.andThen(UNPROVEN))).contains(EvictionCause.HUNG_UP);
        assertThat(cause(closed.andThen(facts -> facts.address = new AddressUse(true, new Epoch(1), 0, false, 0))))
                .contains(EvictionCause.HUNG_UP);
    }

    @Test
    void aRefusalShortensOnlyTheGraceOfABrokerThatHasNotAnsweredSinceItsClose() {
        Consumer<Facts> refused = facts -> facts.close = facts.close.afterFailedProbe(ago(0), true);

        assertThat(isRefusedWithinGrace(closedAgo(1).andThen(refused))).isTrue();
        assertThat(isRefusedWithinGrace(closedAgo(3).andThen(refused))).isFalse();
        assertThat(isRefusedWithinGrace(closedAgo(1)
                        .andThen(refused)
                        .andThen(facts -> facts.connection = Connection.CLOSED_BUT_ANSWERED)))
                .isFalse();
    }

    @Test
    void aRefusalRemovesAnUnheardBrokerOnlyAtAProvenAddress() {
        Consumer<Facts> refusing = REFUSES.andThen(UNCONFIRMED).andThen(facts -> facts.path = ProbePath.LOGGED);

        assertThat(cause(refusing)).contains(EvictionCause.REFUSED);
        assertThat(cause(refusing.andThen(UNPROVEN))).isEmpty();
    }

    @Test
    void anUncountedCloseAtAnUnprovenAddressFencesAfterTheGraceAndLaterIfTheBrokerHasAnswered() {
        Consumer<Facts> uncounted = UNPROVEN.andThen(facts -> facts.connection = Connection.OPEN);
        Consumer<Facts> closed = closedAgo(5).andThen(uncounted);
        Consumer<Facts> answered = closed.andThen(facts -> facts.unansweredClose = OptionalLong.empty());

        assertThat(cause(closed)).contains(EvictionCause.CLOSED);
        assertThat(cause(answered)).contains(EvictionCause.CLOSED);

        assertThat(cause(closedAgo(1).andThen(uncounted))).isEmpty();
        assertThat(cause(closed.andThen(facts -> facts.limits = WITHOUT_FENCES)))
                .isEmpty();
        assertThat(cause(answered.andThen(facts -> facts.silence = heardAgo(4))))
                .isEmpty();
    }

    @Test
    void aBrokerIsFencedAsUnheardOnlyAfterARestartAndWithAnOrdinaryLease() {
        Consumer<Facts> suspect = UNCONFIRMED.andThen(IGNORES_PROBES).andThen(facts -> facts.path = ProbePath.NONE);
        Consumer<Facts> unheard = suspect.andThen(facts -> facts.afterStart = true);

        assertThat(cause(unheard)).contains(EvictionCause.UNHEARD);

        assertThat(cause(suspect)).isEmpty();
        assertThat(cause(unheard.andThen(facts -> facts.limits = WITHOUT_FENCES)))
                .isEmpty();
        assertThat(cause(unheard.andThen(facts -> facts.silence = facts.silence.afterAnswer(ago(1), false))))
                .isEmpty();
        assertThat(cause(unheard.andThen(facts -> facts.lease = new Lease(ago(80), nanos(600), false))))
                .isEmpty();
    }

    @Test
    void aBrokerThatIsFencedRefusesOrHasClosedDoesNotCountTowardsSelfPreservation() {
        assertThat(isAtRisk(IGNORES_PROBES)).isTrue();

        assertThat(isAtRisk(IGNORES_PROBES.andThen(facts -> facts.fence = Optional.of(FenceCause.MERELY_SILENT))))
                .isFalse();
        assertThat(isAtRisk(REFUSES)).isFalse();
        assertThat(isAtRisk(IGNORES_PROBES.andThen(closedAgo(1)))).isFalse();
    }

    private static Consumer<Facts> closedAgo(int seconds) {
        return facts -> {
            facts.close = new Close(ago(seconds), ago(seconds), ago(seconds), false, false, Duration.ZERO);
            facts.connection = Connection.CLOSED;
            facts.lastClose = OptionalLong.of(ago(seconds));
            facts.unansweredClose = facts.lastClose;
        };
    }

    private static Consumer<Facts> takenAgo(int seconds) {
        return facts -> facts.address = new AddressUse(true, new Epoch(2), ago(seconds), true, ago(seconds));
    }

    private static Consumer<Facts> asked(EvictionCause cause, Reply... replies) {
        List<Reply> all = List.of(replies);
        return facts -> facts.replies = Optional.of(new Replies(
                cause,
                all.contains(Reply.CONNECTED),
                false,
                true,
                all.contains(Reply.MISSING),
                false,
                all.contains(Reply.LAGGED)));
    }

    private static Due due(Consumer<Facts> change) {
        Facts facts = Facts.after(change);
        return new LivenessRules(facts.limits).due(facts.build());
    }

    private static Optional<EvictionCause> cause(Consumer<Facts> change) {
        return due(change) instanceof Due.Eviction eviction ? Optional.of(eviction.cause()) : Optional.empty();
    }

    private static LivenessState next(Consumer<Facts> change) {
        return ((Due.Eviction) due(change)).next();
    }

    private static boolean isRefusedWithinGrace(Consumer<Facts> change) {
        return new LivenessRules(LivenessLimits.DEFAULT)
                .isRefusedWithinGrace(Facts.after(change).build());
    }

    private static boolean isAtRisk(Consumer<Facts> change) {
        return new LivenessRules(LivenessLimits.DEFAULT)
                .isAtRisk(Facts.after(change).build());
    }

    private static LivenessLimits withFenceAfter(int seconds) {
        LivenessLimits usual = LivenessLimits.DEFAULT;
        return usual.probing(usual.probeAfter(), Duration.ofSeconds(seconds), usual.disconnectGrace());
    }

    private static Silence heardAgo(int seconds) {
        return new Silence(ago(seconds), ago(seconds), ago(seconds), true);
    }

    private static long ago(int seconds) {
        return nanos(200 - seconds);
    }

    private static long nanos(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
