/**
 * Notifies native clients when the routes that they watch change. A client sends {@code WATCH} (code 29030) and
 * {@code END_WATCH} (code 29031); the node sends {@code ROUTES_CHANGED} (code 29032).
 *
 * <p>{@code WatchManager} is the entry point. It keeps each {@code Watch} in the {@code WatchRegistry}. The apply
 * thread hands its changes to {@code AppliedChanges}; the manager records the affected topics in the
 * {@code TopicChangeLog}, where each watch holds only a position, and a {@code NotificationRound} encodes the messages.
 *
 * <p>All state belongs to the manager's one thread. The apply thread and the event loops post to it through the
 * {@code TaskQueue} and never wait for it.
 */
package io.github.raftns.namesrv.server.watch;
