/**
 * Runs raftns nodes as child processes and observes them from outside. {@code RaftnsCluster} starts one
 * {@code RaftnsNode} at each {@code NodePlace}. A test then reads their {@code LogEvents} and {@code ScrapedMetrics},
 * follows routes with {@code RoutePoller}, finds the leader with {@code LeaderLookup}, and runs the command line with
 * {@code Ns} and {@code NsProxy}.
 *
 * <p>The objects belong to the test thread. {@code LogEvents} and {@code RoutePoller} are filled by background threads.
 */
package io.github.raftns.lab.node;
