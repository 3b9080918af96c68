package io.github.raftns.client.observe;

import io.github.raftns.client.api.ClientStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Exports a client's statistics to a Micrometer registry: {@code new
 * ClientMeters(client::statistics).bindTo(registry)}. They are read on demand and cost calls nothing. The registry
 * keeps the client from being garbage collected until these meters are removed.
 */
public final class ClientMeters implements MeterBinder {
    private final Supplier<ClientStatistics> client;

    public ClientMeters(Supplier<ClientStatistics> client) {
        this.client = client;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        count(registry, "calls", "calls begun", ClientStatistics::calls);
        count(registry, "attempts", "requests sent for calls", ClientStatistics::attempts);
        count(registry, "hedges", "reads also sent to a second node", ClientStatistics::hedges);
        count(registry, "hedges.won", "hedges that were answered first", ClientStatistics::hedgesWon);
        count(registry, "failures", "calls that ended without an answer", ClientStatistics::failures);
        count(registry, "nodes.left", "times a node was marked down", ClientStatistics::nodesLeft);
        count(registry, "leader.changes", "leaders seen in a new term", ClientStatistics::leaderChanges);
        count(
                registry,
                "cache.served",
                "lookups answered from the cache because no node answered",
                ClientStatistics::keptServed);
        TimeGauge.builder(
                        "raftns.client.cache.age", () -> client.get().keptAge().toMillis(), TimeUnit.MILLISECONDS)
                .description("age of the last lookup's route; 0 when a node gave it")
                .register(registry);
    }

    private void count(
            MeterRegistry registry, String name, String description, ToDoubleFunction<ClientStatistics> figure) {
        // a counter references its object only weakly, so the function captures this object to keep it alive
        FunctionCounter.builder("raftns.client." + name, this, same -> figure.applyAsDouble(client.get()))
                .description(description)
                .register(registry);
    }
}
