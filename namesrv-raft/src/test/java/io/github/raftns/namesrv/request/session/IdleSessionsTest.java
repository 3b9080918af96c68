package io.github.raftns.namesrv.request.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdleSessionsTest {
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration LOOK = Duration.ofSeconds(1);
    /** The idle time and two checks: one until the session is first seen, and one after it is due. */
    private static final Duration SOON = IDLE.plus(LOOK.multipliedBy(2));

    private final InMemoryLog log = new InMemoryLog();
    private final ManualTime time = new ManualTime();
    private final LeadershipWatch leadership = new LeadershipWatch();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private long sequence;

    @BeforeEach
    void start() {
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        new IdleSessions(
                        new IdleSessions.Ports(log.views(), leadership, log, time, time, new NodeMetrics(registry)),
                        new SessionLimits(IDLE, LOOK))
                .start();
    }

    private SessionId open() {
        return new SessionId(
                ((Outcome.Applied) log.append(new OpenSession())).index().value());
    }

    private void use(SessionId session) {
        sequence++;
        PutKv put = new PutKv(new KvKey(new KvNamespace("n"), "k"), new KvValue("v" + sequence));
        assertThat(log.append(new SequencedWrite(new WriteNumber(session, sequence, sequence), put))
                        .isSuccess())
                .isTrue();
    }

    private boolean isOpen(SessionId session) {
        return log.views().view().session(session) != null;
    }

    private double evicted() {
        return registry.get("raftns.sessions.evicted").counter().count();
    }

    @Test
    void aSessionThatNobodyUsesIsEvictedWhenItsTimeIsUpAndNotBefore() {
        SessionId session = open();

        time.advance(IDLE);
        assertThat(isOpen(session)).isTrue();
        time.advance(LOOK.multipliedBy(2));

        assertThat(isOpen(session)).isFalse();
        assertThat(evicted()).isEqualTo(1);
    }

    @Test
    void aSessionInUseStaysAndCostsNoEntryButItsWrites() {
        SessionId session = open();
        for (int i = 0; i < 20; i++) {
            time.advance(IDLE.dividedBy(2));
            use(session);
        }

        assertThat(isOpen(session)).isTrue();
        assertThat(log.entries()).hasSize(21);
    }

    @Test
    void eachLeadershipGivesEverySessionItsFullTime() {
        SessionId session = open();
        time.advance(IDLE.minus(LOOK));
        log.nextTerm();
        leadership.publish(Nodes.leads(Nodes.N1, 2));

        time.advance(IDLE.minus(LOOK));
        assertThat(isOpen(session)).isTrue();
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        time.advance(IDLE.multipliedBy(3));
        assertThat(isOpen(session)).isTrue();
        assertThat(log.entries()).hasSize(1);

        log.nextTerm();
        log.nextTerm();
        leadership.publish(Nodes.leads(Nodes.N1, 4));
        time.advance(IDLE.minus(LOOK));
        assertThat(isOpen(session)).isTrue();
        time.advance(LOOK.multipliedBy(3));
        assertThat(isOpen(session)).isFalse();
    }

    @Test
    void whileThisNodeDoesNotRunNobodyIsIdle() {
        SessionId session = open();
        for (int pause = 0; pause < 5; pause++) {
            time.advance(LOOK);
            time.freeze(IDLE.multipliedBy(10));
        }

        assertThat(isOpen(session)).isTrue();
        time.advance(SOON);
        assertThat(isOpen(session)).isFalse();
    }

    @Test
    void aSessionUsedWhileItsEvictionIsInFlightStays() {
        SessionId session = open();
        log.pause();
        time.advance(SOON);
        assertThat(log.waiting()).isEqualTo(1);

        use(session);
        log.resume();

        assertThat(isOpen(session)).isTrue();
        assertThat(evicted()).isZero();
        time.advance(IDLE.minus(LOOK));
        assertThat(isOpen(session)).isTrue();
        time.advance(LOOK.multipliedBy(3));
        assertThat(isOpen(session)).isFalse();
    }

    @Test
    void anEvictionThatWasNotTakenIsProposedAgain() {
        SessionId session = open();
        log.answerNextWith(new Outcome.Overloaded("full"));
        time.advance(IDLE.plus(LOOK));
        assertThat(isOpen(session)).isTrue();

        time.advance(LOOK);
        assertThat(isOpen(session)).isFalse();
    }

    @Test
    void manySessionsAreEvictedSomeAtATime() {
        int sessions = 2 * IdleSessions.EVICTIONS_AT_ONCE + 1;
        for (int i = 0; i < sessions; i++) {
            open();
        }
        log.pause();
        time.advance(SOON.multipliedBy(2));
        assertThat(log.waiting()).isEqualTo(IdleSessions.EVICTIONS_AT_ONCE);

        log.resume();
        time.advance(LOOK.multipliedBy(2));

        assertThat(log.views().view().sessionCount()).isZero();
        assertThat(log.entries().stream().filter(EvictSession.class::isInstance))
                .hasSize(sessions);
    }
}
