/**
 * Receives route changes from one node at a time, and delivers them to the watches of this client. {@code RouteWatches}
 * starts each watch, {@code WatchStream} holds the one connection that they share, and each {@code Subscription} looks
 * up the changed routes and calls its listener.
 *
 * <p>Each class guards its state with its own lock and calls nothing else while holding it. Changes arrive on the event
 * loop; listeners run on their own threads or the application's executor. The package may use {@code client.api},
 * {@code client.cluster} and {@code rpc}.
 */
package io.github.raftns.client.watch;
