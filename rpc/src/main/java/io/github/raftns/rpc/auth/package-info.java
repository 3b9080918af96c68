/**
 * Signs requests with an access key, and checks their signatures: RocketMQ's own, and the stronger one of raftns. It
 * holds no state, and any thread may use it.
 */
package io.github.raftns.rpc.auth;
