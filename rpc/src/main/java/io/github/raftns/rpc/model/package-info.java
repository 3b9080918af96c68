/**
 * Defines the domain's immutable value types: names, addresses, data versions, topic configurations and registrations.
 * Each is validated when it is made, and any thread may use it.
 *
 * <p>A broker's topics are a {@code TopicSet}, packed into the bytes of {@code PackedBucket}s. The package depends only
 * on the JDK, on protobuf's encodings for those bytes and, in {@code FileText}, on Commons IO, so every other package
 * may use it.
 */
package io.github.raftns.rpc.model;
