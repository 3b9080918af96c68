package io.github.raftns.client.registration;

import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicTable;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds what a broker registers about itself, apart from its topics.
 *
 * @param haServerAddress where slaves copy from it
 * @param silenceMax its heartbeat timeout, after which it expires; zero leaves that to the cluster (2 minutes)
 * @param actingMaster whether a slave may stand in for an absent master
 * @param zone for clients that look for brokers near them
 */
public record BrokerProfile(
        BrokerIdentity identity,
        Optional<String> haServerAddress,
        Duration silenceMax,
        boolean actingMaster,
        Optional<String> zone) {
    /** @throws IllegalArgumentException when {@code silenceMax} is negative */
    public BrokerProfile {
        Objects.requireNonNull(identity, "identity");
        Objects.requireNonNull(haServerAddress, "haServerAddress");
        Objects.requireNonNull(zone, "zone");
        if (silenceMax.isNegative()) {
            throw new IllegalArgumentException("silenceMax is negative: " + silenceMax);
        }
    }

    /** Returns a profile with the defaults. */
    public static BrokerProfile of(BrokerIdentity identity) {
        return new BrokerProfile(identity, Optional.empty(), Duration.ZERO, false, Optional.empty());
    }

    public BrokerProfile withHaServerAddress(String address) {
        return new BrokerProfile(identity, Optional.of(address), silenceMax, actingMaster, zone);
    }

    public BrokerProfile withSilenceMax(Duration silence) {
        return new BrokerProfile(identity, haServerAddress, silence, actingMaster, zone);
    }

    public BrokerProfile withActingMaster(boolean enabled) {
        return new BrokerProfile(identity, haServerAddress, silenceMax, enabled, zone);
    }

    public BrokerProfile inZone(String name) {
        return new BrokerProfile(identity, haServerAddress, silenceMax, actingMaster, Optional.of(name));
    }

    Registration registration(DataVersion version, List<ReportedTopic> topics) {
        return new Registration(
                identity,
                haServerAddress.orElse(null),
                silenceMax.toMillis(),
                actingMaster ? ActingMaster.ENABLED : ActingMaster.DISABLED,
                zone.orElse(null),
                new TopicTable(version, topics, FilterServers.UNSAID));
    }
}
