/**
 * Provides TLS for servers and clients. {@code ServerTls} loads the certificate that {@code TlsSettings} names, proves it
 * with a {@code TrialHandshake}, and reloads it when its files change while connections stay open. Between members it
 * verifies both ends with {@code MemberTrust}. {@code ClientTls} does the same for the {@code TlsOptions} of a client, and
 * {@code TlsDetector} lets one port serve connections with and without TLS.
 *
 * <p>Event loops take the current context. Files are read on the thread that calls for a reload, which the node
 * schedules.
 */
package io.github.raftns.rpc.tls;
