/**
 * Serves the read-only web console: its files, which are resources of this package, and the JSON endpoints that its
 * page polls. docs/reference/http.md describes both.
 *
 * <p>{@code Console} defines the routes. {@code MemberRequests} sends native requests to the leader and the other
 * members, and {@code BrokerList} and {@code TopicSearch} cut large lists down to what a page shows.
 *
 * <p>Handlers run on the thread {@code raftns-http-console}, which owns the package's state. Nothing here runs unless
 * a request has come.
 */
package io.github.raftns.namesrv.server.console;
