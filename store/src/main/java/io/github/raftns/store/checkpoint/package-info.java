/**
 * Prepares store checkpoints for transfer between nodes and installs them. {@code CheckpointWriter} adds a
 * {@code Manifest} with checksums to a checkpoint, {@code CheckpointVerifier} checks a received one against it, and
 * {@code StateDirectory} atomically replaces the live store with it.
 *
 * <p>Checkpoints are immutable, so any thread may seal or verify one. Only the store's writer thread replaces the
 * store.
 */
package io.github.raftns.store.checkpoint;
