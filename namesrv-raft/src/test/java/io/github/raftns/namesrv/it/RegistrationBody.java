package io.github.raftns.namesrv.it;

import io.github.raftns.testkit.RawRegistration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Describes the registration of a {@link Broker}, which a test can send in each form that brokers use.
 *
 * @param counter of the data version
 * @param mappingStamp the time of day that 5.x puts into the mapping version, another at every repeat
 * @param topics in the order of the body; a broker's hash table gives them in any
 */
record RegistrationBody(Release release, long counter, long mappingStamp, boolean compressed, List<String> topics) {
    private static final long VERSION_TIMESTAMP = 1_796_072_919_020L;
    static final int QUEUES = 4;

    RegistrationBody with(List<String> others) {
        return new RegistrationBody(release, counter, mappingStamp, compressed, List.copyOf(others));
    }

    RegistrationBody counted(long other) {
        return new RegistrationBody(release, other, mappingStamp, compressed, topics);
    }

    RegistrationBody stamped(long stamp) {
        return new RegistrationBody(release, counter, stamp, compressed, topics);
    }

    RegistrationBody deflated() {
        return new RegistrationBody(release, counter, mappingStamp, true, topics);
    }

    RegistrationBody reversed() {
        List<String> turned = new ArrayList<>(topics);
        Collections.reverse(turned);
        return with(turned);
    }

    byte[] bytes() {
        List<RawRegistration.Topic> table = topics.stream()
                .map(name -> RawRegistration.Topic.of(name).queues(QUEUES))
                .toList();
        RawRegistration body = release == Release.V5_3
                ? RawRegistration.of5(dataVersion(), table, mappingStamp)
                : RawRegistration.of4(dataVersion(), table);
        return compressed ? body.compressed() : body.bytes();
    }

    String dataVersion() {
        return release == Release.V5_3
                ? RawRegistration.dataVersion(counter, 0, VERSION_TIMESTAMP)
                : RawRegistration.dataVersion(counter, VERSION_TIMESTAMP);
    }
}
