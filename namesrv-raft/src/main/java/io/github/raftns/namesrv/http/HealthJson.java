package io.github.raftns.namesrv.http;

import io.github.raftns.namesrv.metrics.Health;
import java.util.stream.Collectors;

/** Writes the JSON body of {@code /livez}. */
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
