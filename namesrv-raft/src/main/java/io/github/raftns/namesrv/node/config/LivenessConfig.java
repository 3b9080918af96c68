package io.github.raftns.namesrv.node.config;

import java.time.Duration;

/**
 * Holds the times after which a silent broker is probed and fenced.
 *
 * @param reportInterval how often a follower reports heartbeats and the leader checks leases
 * @param probeAfter how long a broker is silent before the leader probes it
 * @param fenceAfter how long a broker that has answered probes before may send no heartbeat and answer no probe until
 *     it is fenced; zero means never
 * @param disconnectGrace how long a broker has to reconnect or answer a probe after its last connection closed
 * @param disconnectGraceIsSet whether the operator has chosen that time, which a refused probe then does not shorten
 */
public record LivenessConfig(
        Duration reportInterval,
        Duration probeAfter,
        Duration fenceAfter,
        Duration disconnectGrace,
        boolean disconnectGraceIsSet) {}
