package io.github.raftns.e2e.sidebyside;

import io.github.raftns.testkit.RawRegistration;
import io.github.raftns.testkit.RawRegistration.Topic;
import java.util.List;

/**
 * Describes what a broker registers, whatever its release.
 *
 * @param counter and {@code stateVersion}: of the data version
 * @param mapped of the topics, those with a static mapping of two queues; only 5.x can say it
 * @param filterServers null says nothing about them
 */
record Table(long counter, long stateVersion, List<Topic> topics, List<String> mapped, List<String> filterServers) {
    private static final long TIMESTAMP = 1_796_072_919_020L;

    static Table of(long counter, Topic... topics) {
        return of(counter, List.of(topics));
    }

    static Table of(long counter, List<Topic> topics) {
        return new Table(counter, 0, topics, List.of(), List.of());
    }

    Table state(long other) {
        return new Table(counter, other, topics, mapped, filterServers);
    }

    Table mapping(List<String> others) {
        return new Table(counter, stateVersion, topics, others, filterServers);
    }

    Table filteredBy(List<String> others) {
        return new Table(counter, stateVersion, topics, mapped, others);
    }

    String dataVersion(ClientVersion by) {
        return by.is5()
                ? RawRegistration.dataVersion(counter, stateVersion, TIMESTAMP)
                : RawRegistration.dataVersion(counter, TIMESTAMP);
    }

    /** Returns the body in which this broker registers the table. */
    RawRegistration body(ClientVersion by, String broker) {
        List<RawRegistration.Mapping> mappings = mapped.stream()
                .map(topic -> new RawRegistration.Mapping(topic, broker))
                .toList();
        return new RawRegistration(by.is5(), dataVersion(by), topics, TIMESTAMP, mappings, filterServers);
    }
}
