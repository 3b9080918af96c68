/**
 * Exports the client's statistics through {@code ClientMeters}. Only this package uses Micrometer, which is optional.
 *
 * <p>It has no mutable state and is safe on any thread. It may use {@code client.api}.
 */
package io.github.raftns.client.observe;
