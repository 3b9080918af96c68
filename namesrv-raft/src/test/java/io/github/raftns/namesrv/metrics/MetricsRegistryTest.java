package io.github.raftns.namesrv.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricsRegistryTest {
    @Test
    void labelsHoldNoControlCharactersAndStayDistinct() {
        try (MetricsRegistry registry = new MetricsRegistry()) {
            List<String> names = List.of("a\033[2J", "a\\u001b[2J", "a\\b");
            registry.gauges("test.gauge", "for this test", () -> names, name -> Map.of("broker", name), name -> 1);

            assertThat(registry.text().lines().filter(line -> line.startsWith("test_gauge")))
                    .containsExactlyInAnyOrder(
                            "test_gauge{broker=\"a\\\\u001b[2J\"} 1.0",
                            "test_gauge{broker=\"a\\\\u005cu001b[2J\"} 1.0",
                            "test_gauge{broker=\"a\\\\b\"} 1.0");
        }
    }
}
