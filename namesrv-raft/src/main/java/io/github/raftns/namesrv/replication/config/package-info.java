/**
 * Holds the settings of Raft replication. {@link ReplicationConfig} names the node, its peers and its directories, and
 * contains the {@link ReplicationTiming} and {@link ReplicationLimits}. {@link Peers} translates members into JRaft's
 * peer ids, and {@link JvmSettings} sets the options that JRaft reads from system properties.
 *
 * <p>The values are immutable and may be shared between threads.
 */
package io.github.raftns.namesrv.replication.config;
