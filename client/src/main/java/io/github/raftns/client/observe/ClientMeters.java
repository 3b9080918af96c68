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
 * Shows a client's figures in a registry of Micrometer: {@code new ClientMeters(client::statistics).bindTo(registry)}.
 * They are read when the registry wants them; calls pay nothing for it. The registry keeps the client from being
 * collected until these meters are removed.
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
        count(registry, "hedges", "reads put to a second node", ClientStatistics::hedges);
        count(registry, "hedges.won", "hedges that were answered first", ClientStatistics::hedgesWon);
        count(registry, "failures", "calls that ended without an answer", ClientStatistics::failures);
        count(registry, "nodes.left", "nodes given up until they answer again", ClientStatistics::nodesLeft);
        count(registry, "leader.changes", "leaders heard of in a new term", ClientStatistics::leaderChanges);
        count(registry, "cache.served", "lookups answered with the last known route", ClientStatistics::keptServed);
        TimeGauge.builder(
                        "raftns.client.cache.age", () -> client.get().keptAge().toMillis(), TimeUnit.MILLISECONDS)
                .description("age of the last lookup's route; 0 when a node gave it")
                .register(registry);
    }

    private void count(
            MeterRegistry registry, String name, String description, ToDoubleFunction<ClientStatistics> figure) {
        // a counter holds its object weakly, and nobody else need hold this one: so its function does
        FunctionCounter.builder("raftns.client." + name, this, same -> figure.applyAsDouble(client.get()))
                .description(description)
                .register(registry);
    }
}
