/**
 * Holds {@code NonBlockingAppender}, through which the node and {@code ns proxy} log. Only this package of the module
 * needs Logback, which those programs bring. The client library does not use it.
 *
 * <p>Any thread may log, and the appender's own thread writes.
 */
package io.github.raftns.rpc.log;
