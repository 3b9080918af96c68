package io.github.raftns.cli.topics;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Holds the settings of a running broker. They include any keys in its file that its release does not know. */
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

    /** Every RocketMQ 5 broker reports this key, and it is unlikely to be in the file of an older one. */
    boolean isVersion5() {
        return values.containsKey("reviveQueueNum");
    }
}
