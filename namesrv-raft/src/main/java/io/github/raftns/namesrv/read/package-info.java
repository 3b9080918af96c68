/**
 * Defines how fresh a read must be and how a handler waits for that. A handler turns a request's freshness into a
 * {@code ReadPolicy} and waits on the {@code ReadBarrier}, which fails with {@code ReadNotPossible} if time runs out.
 * {@code StateAudit} exposes the state digests that {@code ns verify} compares between nodes.
 *
 * <p>The package holds only interfaces and values, which any thread may use; {@code replication} implements the
 * interfaces.
 */
package io.github.raftns.namesrv.read;
