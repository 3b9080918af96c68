/**
 * Admits the operator's membership, backup, recovery and upgrade commands, which arrive as {@code ADMINISTER_CLUSTER}
 * (code 29040) or as {@code POST /admin}. {@link AdminGateway} checks the caller against the {@link AdminToken} and
 * passes the command on. Both classes are thread-safe.
 */
package io.github.raftns.namesrv.server.admin;
