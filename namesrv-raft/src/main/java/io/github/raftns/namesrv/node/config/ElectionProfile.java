package io.github.raftns.namesrv.node.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/** Selects the election timeout, which is how long a cluster waits before it replaces a silent leader. */
enum ElectionProfile {
    /** Suits machines that are shared, or that have long garbage collection pauses. */
    STEADY(Duration.ofSeconds(1)),
    /** Suits nodes that have a core and a disk of their own. */
    FAST(Duration.ofMillis(300));

    static final String FORM = "steady or fast";

    private final Duration electionTimeout;

    ElectionProfile(Duration electionTimeout) {
        this.electionTimeout = electionTimeout;
    }

    Duration electionTimeout() {
        return electionTimeout;
    }

    static ElectionProfile of(String text) {
        return Arrays.stream(values())
                .filter(profile -> profile.name().toLowerCase(Locale.ROOT).equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(text));
    }
}
