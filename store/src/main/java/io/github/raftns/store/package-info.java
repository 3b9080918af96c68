/**
 * Defines the storage interface of the replicated state. A {@code KeyValueStore} has ordered keys, applies a
 * {@code WriteBatch} atomically, gives out a {@code StoreSnapshot} for consistent reads, and writes checkpoints.
 * {@code store.rocksdb} and {@code store.memory} implement it and pass the same contract test; {@code HandleCount} and
 * {@code Disk} are their shared helpers. The module knows nothing of brokers.
 *
 * <p>One thread writes; any thread reads.
 */
package io.github.raftns.store;
