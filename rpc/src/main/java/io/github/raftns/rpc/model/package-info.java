/**
 * Defines the domain's immutable value types: names, addresses, data versions, topic configurations and registrations.
 * Each is validated when it is made, and any thread may use it.
 *
 * <p>The package depends only on the JDK, so every other package may use it.
 */
package io.github.raftns.rpc.model;
