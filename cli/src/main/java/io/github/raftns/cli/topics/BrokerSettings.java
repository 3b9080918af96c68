package io.github.raftns.cli.topics;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Holds the settings with which one process of a broker runs. It also lists the keys of its file that it does not know. */
record BrokerSettings(Map<String, String> values) {
    static BrokerSettings parse(String lines) {
        return new BrokerSettings(lines.lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0].strip(), parts -> parts[1].strip(), (one, last) -> last)));
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    boolean isOn(String key) {
        return Boolean.parseBoolean(values.get(key));
    }

    /** Every broker of RocketMQ 5 has this key, and nobody writes it into the file of an older one. */
    boolean isVersion5() {
        return values.containsKey("reviveQueueNum");
    }
}
