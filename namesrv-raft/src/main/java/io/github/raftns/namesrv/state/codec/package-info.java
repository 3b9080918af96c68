/**
 * Encodes commands, requests to the leader and their outcomes as protobuf. It owns the bytes of every command format
 * ever released. The codecs are stateless, and decode strictly.
 */
package io.github.raftns.namesrv.state.codec;
