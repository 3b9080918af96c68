/**
 * Connects {@code ns inspect} to the server's code that reads a data directory, so that neither module depends on the
 * other. The server provides an {@link OfflineDirectory.Opener} as a service. This package is not part of the Java API.
 */
package io.github.raftns.rpc.offline;
