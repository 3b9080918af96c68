/**
 * Limits how many requests, and how many of their bytes, a node works on at once. A request beyond a limit is rejected
 * immediately, so memory stays bounded under overload.
 *
 * <p>A handler asks {@code AdmissionControl} for a {@code Permit} of the request's class and closes it when the
 * request is done. {@code AdmissionLimits} holds the limits. The only state is atomic counts of what is in flight,
 * which any thread may change.
 */
package io.github.raftns.namesrv.request.admission;
