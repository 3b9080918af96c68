package io.github.raftns.namesrv.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics.RegistrationResult;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final NodeMetrics metrics = new NodeMetrics(registry);

    @Test
    void everyCounterIsThereFromTheStart() {
        for (RegistrationResult result : RegistrationResult.values()) {
            assertThat(count("raftns.registrations", "result", result)).isZero();
        }
        for (LookupResult result : LookupResult.values()) {
            assertThat(count("raftns.lookups", "result", result)).isZero();
        }
        for (Transition transition : Transition.values()) {
            assertThat(count("raftns.transitions", "transition", transition)).isZero();
        }
        for (ConflictResult result : ConflictResult.values()) {
            assertThat(count("raftns.broker.conflicts", "result", result)).isZero();
        }
        for (OverloadSource source : OverloadSource.values()) {
            assertThat(count("raftns.sheds", "lane", source)).isZero();
        }
    }

    @Test
    void eachEventRaisesItsOwnCounter() {
        metrics.registration(RegistrationResult.CHANGED);
        metrics.lookup(LookupResult.FOUND);
        metrics.lookup(LookupResult.FOUND);
        metrics.transition(Transition.EXPIRED);
        metrics.brokerConflict(ConflictResult.TAKEN_OVER);
        metrics.sheds(OverloadSource.DESK).add();
        metrics.forwarded();
        metrics.reportFailed();
        metrics.leasesPostponed();

        assertThat(count("raftns.registrations", "result", RegistrationResult.CHANGED))
                .isEqualTo(1);
        assertThat(count("raftns.registrations", "result", RegistrationResult.FAILED))
                .isZero();
        assertThat(count("raftns.lookups", "result", LookupResult.FOUND)).isEqualTo(2);
        assertThat(count("raftns.transitions", "transition", Transition.EXPIRED))
                .isEqualTo(1);
        assertThat(count("raftns.broker.conflicts", "result", ConflictResult.TAKEN_OVER))
                .isEqualTo(1);
        assertThat(count("raftns.sheds", "lane", OverloadSource.DESK)).isEqualTo(1);
        assertThat(registry.get("raftns.forwards").counter().count()).isEqualTo(1);
        assertThat(registry.get("raftns.report.failures").counter().count()).isEqualTo(1);
        assertThat(registry.get("raftns.leases.postponed").counter().count()).isEqualTo(1);
    }

    @Test
    void aGaugeIsReadWhenAskedForAndKeptAlive() {
        AtomicInteger value = new AtomicInteger(1);
        metrics.gauge("raftns.test", "for this test", value::get);
        value.set(5);

        assertThat(registry.get("raftns.test").gauge().value()).isEqualTo(5);
    }

    private double count(String name, String tag, Enum<?> value) {
        return registry.get(name)
                .tag(tag, value.name().toLowerCase(Locale.ROOT))
                .counter()
                .count();
    }
}
