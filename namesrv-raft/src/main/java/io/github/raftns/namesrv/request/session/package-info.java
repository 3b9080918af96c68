/**
 * Evicts writer sessions that are no longer used. A native client opens a session so that a retried write is applied
 * only once. The session's content is replicated state and belongs to the state machine; only the leader knows, in
 * memory, how long it has been idle.
 *
 * <p>{@code IdleSessions} checks the sessions at the interval in {@code SessionLimits} and proposes the evictions. Its
 * state belongs to one timer thread.
 */
package io.github.raftns.namesrv.request.session;
