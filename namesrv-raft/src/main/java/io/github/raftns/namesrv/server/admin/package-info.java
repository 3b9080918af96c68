/**
 * Admits the operator's membership, backup, recovery and upgrade commands, which arrive as {@code ADMINISTER_CLUSTER}
 * (code 29040) or as {@code POST /admin}. {@link AdminGateway} passes on those of
 * admins, and {@link TokenFile} keeps the token that makes a caller one.
 */
package io.github.raftns.namesrv.server.admin;
