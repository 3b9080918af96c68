/**
 * Reads and validates a node's configuration, once at its start.
 *
 * <p>{@code Settings} declares every key. {@code ConfigFile} reads a properties file into an immutable
 * {@code NodeConfig}, and {@code TlsProperties} adds the TLS settings from system properties. {@code ChangeRules}
 * validates the changes that a running node is asked to make. The keys are listed in docs/reference/configuration.md.
 *
 * <p>The package has no mutable state once the file is read, so any thread may use it.
 */
package io.github.raftns.namesrv.config;
