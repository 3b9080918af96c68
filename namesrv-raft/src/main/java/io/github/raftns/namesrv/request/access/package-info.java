/**
 * Decides who may send which request to the remoting and HTTP ports. {@code AccessControl} applies the present {@code
 * AccessPolicy} to a caller's certificate and key, and {@code RefusalLog} keeps what it refused. Nothing here is
 * replicated: each node has its own policy file, which {@code namesrv.node.config} reads.
 *
 * <p>Decisions are made on event loops, from an immutable policy that the node's security thread replaces.
 */
package io.github.raftns.namesrv.request.access;
