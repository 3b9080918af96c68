package io.github.raftns.client.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.ClientStatistics;
import io.github.raftns.testkit.ReferencePage;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the table of client meters in {@code docs/reference/metrics.md} with {@link ClientMeters}. */
class ClientMetersReferenceTest {
    private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\| ([^|]+) \\|.*");

    @Test
    void thePageListsExactlyTheMetersThatAreRegisteredWithTheirTypes() throws IOException {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new ClientMeters(() -> new ClientStatistics(0, 0, 0, 0, 0, 0, 0, 0, Duration.ZERO)).bindTo(registry);
        List<String> registered = registry.getMeters().stream()
                .map(meter -> meter.getId().getName() + ": " + type(meter))
                .toList();

        List<String> documented = ReferencePage.read("metrics.md").sections().get("Client meters").stream()
                .map(ROW::matcher)
                .filter(Matcher::matches)
                .map(row -> row.group(1) + ": " + row.group(2))
                .toList();

        assertThat(documented).isNotEmpty().containsExactlyInAnyOrderElementsOf(registered);
        assertThat(registry.getMeters())
                .allSatisfy(meter -> assertThat(meter.getId().getTags()).isEmpty());
    }

    private static String type(Meter meter) {
        return meter instanceof TimeGauge
                ? "time gauge"
                : meter.getId().getType().name().toLowerCase(Locale.ROOT);
    }
}
