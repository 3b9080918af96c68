/**
 * Reads and validates a node's configuration, once at its start.
 *
 * <p>{@code Settings} and {@code TlsProperties} declare every key. {@code PropertiesFile} and {@code Overrides} find
 * what the files, the environment and {@code -D} assign to them, {@code ValueText} resolves quotes and references, and
 * {@code ConfigValues} picks the strongest source. {@code ConfigReader} turns the result into an immutable
 * {@code NodeConfig}. {@code ChangeRules} validates the changes that a running node is asked to make. The keys are
 * listed in docs/reference/configuration.md.
 *
 * <p>The package has no mutable state once the configuration is read, so any thread may use it.
 */
package io.github.raftns.namesrv.node.config;
