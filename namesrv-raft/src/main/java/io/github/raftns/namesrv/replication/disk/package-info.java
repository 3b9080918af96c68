/**
 * Owns the files of a node's data directory: it verifies them, replaces them, and gives JRaft storages whose damage can
 * be detected.
 *
 * <p>{@link DataDirectory} is the entry point, and the lifecycle's thread calls it. {@link Inspection} decides whether
 * the content is whole, {@link NewContent} writes the content of a new incarnation, and {@link Replacement} exchanges
 * the two atomically. JRaft's own threads call the storages that {@link DurableStorages} creates.
 *
 * <p>{@link OfflineOpener} is the entry point of {@code ns inspect}, which only reads, in a process of its own.
 */
package io.github.raftns.namesrv.replication.disk;
