/**
 * Encodes commands, requests to the leader and their outcomes as protobuf. It owns the bytes of every command format
 * ever released. The codecs are stateless, and decode strictly: each {@code fromWire} method takes a message that
 * {@code StrictWire} has checked for missing and unknown fields. Only a {@code Hello}, which may have unknown fields,
 * passes addresses without that check.
 */
package io.github.raftns.namesrv.state.codec;
