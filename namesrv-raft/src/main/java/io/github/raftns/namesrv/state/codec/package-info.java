/**
 * Encodes commands, requests to the leader and their outcomes as protobuf. It owns the bytes of every command format
 * ever released. The codecs are stateless, and decode strictly: each {@code fromWire} method takes a message that
 * {@code StrictWire} has checked for missing and unknown fields.
 */
package io.github.raftns.namesrv.state.codec;
