/**
 * Defines the values that go into and come out of the Raft log, and their protobuf encoding.
 *
 * <p>A node sends a {@link LeaderRequest} to the leader. The leader turns it into a {@link Command} and passes that
 * to a {@link Proposer}; {@link CommandCodec} encodes it as a log entry. Applying the entry yields an {@link Outcome}
 * for the sender and a {@link RouteChange} for each changed row. The rows themselves are {@link GroupRecord},
 * {@link ReplicaRecord}, {@link Tombstone} and {@link SessionRecord}.
 *
 * <p>The package owns the bytes of every command format ever released. All values are immutable and may be shared
 * between threads. It imports no time, threads, I/O, randomness or loggers, which a test checks.
 */
package io.github.raftns.namesrv.state.command;
