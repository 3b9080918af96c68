package io.github.raftns.lab.rocketmq;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Describes one broker of the compatibility matrix: its release, its header format and its way of registering.
 *
 * @param version of RocketMQ
 * @param binaryHeaders whether its frames have binary headers instead of JSON ones
 * @param registration how it registers
 */
public record MatrixBroker(RocketmqVersion version, boolean binaryHeaders, Registration registration) {
    /** How often a broker of the matrix repeats its registration, or asks whether it must: the shortest it allows. */
    public static final int PERIOD_MILLIS = 10_000;

    /** How a broker registers. */
    public enum Registration {
        /** Everything, at every period. */
        WHOLE,
        COMPRESSED,
        /** In parts of a few topics: 5.x alone. */
        SPLIT,
        /** A new topic is told by itself, in a request of another kind: 5.x alone. */
        SINGLE_TOPIC,
        /** Asks at every period whether its data version is known, and registers only where it is not. */
        UNFORCED;

        private Map<String, String> properties() {
            return switch (this) {
                case WHOLE -> Map.of();
                case COMPRESSED -> Map.of("compressedRegister", "true");
                case SPLIT -> Map.of("enableSplitRegistration", "true", "splitRegistrationSize", "3");
                case SINGLE_TOPIC -> Map.of("enableSingleTopicRegister", "true");
                case UNFORCED -> Map.of("forceRegister", "false");
            };
        }
    }

    /** Each of both versions, headers and forms; and every other way to register once for each version that has it. */
    public static Stream<MatrixBroker> all() {
        return Stream.concat(
                Stream.of(RocketmqVersion.values())
                        .flatMap(version -> Stream.of(false, true)
                                .flatMap(binary -> Stream.of(Registration.WHOLE, Registration.COMPRESSED)
                                        .map(form -> new MatrixBroker(version, binary, form)))),
                rare());
    }

    /** Every version with each header, and every form, at least once. */
    public static Stream<MatrixBroker> few() {
        return Stream.of(
                new MatrixBroker(RocketmqVersion.V4_9_7, false, Registration.COMPRESSED),
                new MatrixBroker(RocketmqVersion.V4_9_7, true, Registration.UNFORCED),
                new MatrixBroker(RocketmqVersion.V5_5_0, true, Registration.WHOLE),
                new MatrixBroker(RocketmqVersion.V5_5_0, false, Registration.SPLIT),
                new MatrixBroker(RocketmqVersion.V5_5_0, false, Registration.SINGLE_TOPIC));
    }

    private static Stream<MatrixBroker> rare() {
        return Stream.of(
                new MatrixBroker(RocketmqVersion.V4_9_7, false, Registration.UNFORCED),
                new MatrixBroker(RocketmqVersion.V5_5_0, true, Registration.UNFORCED),
                new MatrixBroker(RocketmqVersion.V5_5_0, false, Registration.SPLIT),
                new MatrixBroker(RocketmqVersion.V5_5_0, false, Registration.SINGLE_TOPIC));
    }

    /** Tells it from all others; a broker name, and the end of its topics' names. */
    public String name() {
        String headers = binaryHeaders ? "binary" : "json";
        String form = registration.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return "v" + version.number().replace('.', '-') + "-" + headers + "-" + form;
    }

    /** Whether its period brings a registration, and not only a data version query. */
    public boolean repeatsItsRegistration() {
        return registration != Registration.UNFORCED;
    }

    /** In a cluster of its own, so that a topic can be created on it alone. */
    public BrokerSpec spec(String nameServers) {
        BrokerSpec spec = BrokerSpec.master(version, name(), nameServers)
                .inCluster("cluster-" + name())
                .with("registerNameServerPeriod", Integer.toString(PERIOD_MILLIS))
                // without it 5.5.0 fails to delete a topic
                .with("timerWheelEnable", "true");
        for (Map.Entry<String, String> property : registration.properties().entrySet()) {
            spec = spec.with(property.getKey(), property.getValue());
        }
        return binaryHeaders ? spec.withBinaryHeaders() : spec;
    }
}
