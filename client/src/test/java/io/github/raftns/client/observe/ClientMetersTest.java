package io.github.raftns.client.observe;

import static io.github.raftns.client.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.ClientStatistics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ClientMetersTest {
    @Test
    void registryShowsTheFiguresOfNowAlsoAfterACollection() {
        AtomicReference<ClientStatistics> now =
                new AtomicReference<>(new ClientStatistics(1, 2, 3, 4, 5, 6, 7, 8, Duration.ZERO));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new ClientMeters(now::get).bindTo(registry);
        assertThat(count(registry, "calls")).isEqualTo(1);
        now.set(new ClientStatistics(10, 20, 30, 40, 50, 60, 70, 80, Duration.ofSeconds(9)));
        collectGarbage();

        assertThat(count(registry, "calls")).isEqualTo(10);
        assertThat(count(registry, "attempts")).isEqualTo(20);
        assertThat(count(registry, "hedges")).isEqualTo(30);
        assertThat(count(registry, "hedges.won")).isEqualTo(40);
        assertThat(count(registry, "failures")).isEqualTo(50);
        assertThat(count(registry, "nodes.left")).isEqualTo(60);
        assertThat(count(registry, "leader.changes")).isEqualTo(70);
        assertThat(count(registry, "cache.served")).isEqualTo(80);
        assertThat(registry.get("raftns.client.cache.age").timeGauge().value(TimeUnit.SECONDS))
                .isEqualTo(9);
    }

    private static void collectGarbage() {
        WeakReference<Object> heldByNobody = new WeakReference<>(new Object());
        await().until(() -> {
            System.gc();
            return heldByNobody.get() == null;
        });
    }

    private static double count(SimpleMeterRegistry registry, String name) {
        return registry.get("raftns.client." + name).functionCounter().count();
    }
}
