package io.github.raftns.namesrv.request.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class WatchdogTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TICK = TIMEOUT.dividedBy(10);

    private final ManualTime time = new ManualTime();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Watchdog watchdog = new Watchdog(time, new NodeMetrics(meters), TIMEOUT);
    private final WatchedSection section = new WatchedSection();
    private final Deque<Runnable> loop = new ArrayDeque<>(); // tasks that the event loop has not run yet
    private final List<Health> checks = new ArrayList<>();

    @BeforeEach
    void start() {
        watchdog.watch("apply", HealthCheck.of(section));
        watchdog.onCheck(checks::add);
        watchdog.start(time);
    }

    @Test
    void workThatDoesNotEndIsStuckAfterTheTimeoutAndUntilItEnds() {
        section.enter();
        time.advance(TIMEOUT);
        assertThat(watchdog.health().live()).isTrue(); // at the first check the work may have just begun

        time.advance(TICK);
        assertThat(watchdog.health().stuck()).containsExactly(new Health.Stuck("apply", TIMEOUT.toMillis()));
        time.advance(TICK.multipliedBy(4));
        assertThat(watchdog.health().stuck())
                .containsExactly(
                        new Health.Stuck("apply", TIMEOUT.plusSeconds(2).toMillis()));

        section.leave();
        time.advance(TICK);
        assertThat(watchdog.health()).isEqualTo(Health.LIVE);
        assertThat(count("stuck")).isEqualTo(1);
        assertThat(count("moving")).isEqualTo(1);
    }

    @Test
    void aStuckThreadFailsTheHealthCheckBeforeItIsLogged() {
        List<Health> whenLogged = new ArrayList<>();
        Logger logger = (Logger) LoggerFactory.getLogger(Watchdog.class);
        AppenderBase<ILoggingEvent> blocked = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                whenLogged.add(watchdog.health()); // a log that is not read would block the watchdog here
            }
        };
        blocked.start();
        logger.addAppender(blocked);
        try {
            section.enter();
            time.advance(TIMEOUT.plus(TICK));
        } finally {
            logger.detachAppender(blocked);
        }
        assertThat(whenLogged).isNotEmpty().noneMatch(Health::live);
    }

    @Test
    void nothingToDoIsNoStall() {
        section.enter();
        section.leave();
        time.advance(TIMEOUT.multipliedBy(10));
        assertThat(checks).isNotEmpty().allMatch(Health::live);
    }

    @Test
    void workThatGoesOnPieceByPieceIsNoStallThoughEachCheckFindsItBusy() {
        section.enter();
        for (int i = 0; i < 50; i++) {
            time.advance(TICK);
            section.leave();
            section.enter();
        }
        assertThat(checks).hasSize(50).allMatch(Health::live);
    }

    @Test
    void anEventLoopThatTakesNoTaskIsStuckAndOneTaskWaitsThere() {
        watchdog.watch("event loop 1", HealthCheck.echo(loop::add));
        time.advance(TIMEOUT.plus(TICK));
        assertThat(watchdog.health().stuck()).containsExactly(new Health.Stuck("event loop 1", TIMEOUT.toMillis()));
        assertThat(loop).hasSize(1);

        loop.remove().run();
        time.advance(TICK);
        assertThat(watchdog.health().live()).isTrue();
    }

    @Test
    void anEventLoopThatTakesNoTaskIsAliveWhileItFinishesOtherWork() {
        AtomicLong turns = new AtomicLong();
        watchdog.watch("event loop 1", HealthCheck.echo(loop::add, turns::get));
        for (int i = 0; i < 20; i++) {
            time.advance(TICK.multipliedBy(5));
            turns.incrementAndGet();
        }
        assertThat(checks).hasSize(100).allMatch(Health::live);

        time.advance(TIMEOUT.plus(TICK));
        assertThat(watchdog.health().stuck()).containsExactly(new Health.Stuck("event loop 1", TIMEOUT.toMillis()));
    }

    @Test
    void anEventLoopThatAnswersLateEachTimeIsAlive() {
        watchdog.watch("event loop 1", HealthCheck.echo(loop::add));
        for (int i = 0; i < 20; i++) {
            time.advance(TICK.multipliedBy(5));
            loop.remove().run();
        }
        assertThat(checks).hasSize(100).allMatch(Health::live);
    }

    @Test
    void aThreadThatHasEndedIsNotStuck() {
        watchdog.watch("event loop 1", HealthCheck.echo(task -> {
            throw new RejectedExecutionException("closed");
        }));
        time.advance(TIMEOUT.multipliedBy(3));
        assertThat(checks).allMatch(Health::live);
    }

    @Test
    void aFreezeOfTheWholeProcessIsNoStall() {
        watchdog.watch("event loop 1", HealthCheck.echo(loop::add));
        for (int i = 0; i < 5; i++) {
            section.enter();
            time.advance(TICK); // the check's task is queued and the work has begun when the process freezes
            time.freeze(Duration.ofMinutes(5));
            section.leave();
            loop.forEach(Runnable::run);
            loop.clear();
            time.advance(TICK);
        }
        assertThat(checks).isNotEmpty().allMatch(Health::live);
    }

    @Test
    void aPartThatIsStuckIsFoundThoughTheWatchdogItselfPausesAgainAndAgain() {
        section.enter();
        for (int i = 0; i < 6; i++) {
            time.freeze(Duration.ofMinutes(1));
        }
        assertThat(watchdog.health().live()).isFalse();
    }

    private double count(String to) {
        return meters.get("raftns.watchdog").tag("to", to).counter().count();
    }
}
