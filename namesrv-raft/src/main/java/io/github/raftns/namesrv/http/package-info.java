/**
 * Serves a node's health checks, metrics and address list over HTTP.
 *
 * <p>{@code HttpEndpoint} accepts a request and calls the supplier that the node gave it for that path.
 * {@code Readiness} and {@code HealthJson} write the JSON bodies. The endpoint has a few threads of its own and keeps
 * no other state.
 */
package io.github.raftns.namesrv.http;
