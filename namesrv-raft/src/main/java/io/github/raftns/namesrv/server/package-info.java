/**
 * This layer answers clients and operators. Requests on the remoting port enter through {@code handler}, and those on
 * the HTTP port through {@code http}. It may use every layer but {@code node}.
 */
package io.github.raftns.namesrv.server;
