package io.github.raftns.namesrv.http;

import io.github.raftns.namesrv.metrics.Health;
import java.util.stream.Collectors;

/** What {@code /livez} says. */
final class HealthJson {
    private HealthJson() {}

    static String of(Health health) {
        if (health.live()) {
            return "{\"live\":true}";
        }
        return health.stuck().stream()
                .map(stuck -> "{\"part\":\"" + JsonText.escaped(stuck.part()) + "\",\"millis\":" + stuck.millis() + "}")
                .collect(Collectors.joining(",", "{\"live\":false,\"stuck\":[", "]}"));
    }
}
