/**
 * This package maintains the NameServer address list that clients poll: the members that they should use, as far as
 * this node can tell. It has no influence on brokers or on Raft.
 *
 * <p>{@code AddressList} asks each member for its {@code MemberStatus} through a {@code MemberProbe}, which
 * {@code StatusProbe} implements. A timer thread polls, event loops store the responses, and any thread reads the list.
 * The package may depend on {@code leadership}, {@code rpc.client}, {@code rpc.message}, {@code rpc.model},
 * {@code rpc.time} and {@code rpc.wire}.
 */
package io.github.raftns.namesrv.server.addresses;
