/**
 * Provides TLS for the server, and for a client that connects to such a server. {@code ServerTls} loads the certificate
 * that {@code TlsSettings} names, proves it with a {@code TrialHandshake}, and reloads it when its files change while
 * connections stay open.
 *
 * <p>Event loops take the current context. Files are read on the thread that calls for a reload, which the node
 * schedules.
 */
package io.github.raftns.rpc.tls;
