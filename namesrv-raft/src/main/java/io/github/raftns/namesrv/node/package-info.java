/**
 * Starts and stops one NameServer node. This is the only package that knows all the others.
 *
 * <p>At the start, {@code NodeMain} reads the command line and the configuration, and {@code NodeProcess} checks the
 * ports and claims the {@code DataDirectory}. {@code NodeAssembly} creates the components and {@code NameServerNode}
 * starts them. {@code StartupGate} opens the {@code RemotingPort} once the node has caught up; from there, requests go
 * to the {@code handler} package. {@code ViewPublisher} turns each applied batch of the log into a new route view.
 *
 * <p>The main thread starts the node and a shutdown hook closes it. {@code ViewPublisher} runs on the apply thread,
 * {@code InitialSettings} and {@code StaleStart} on the timer thread, and the small files in the data directory are
 * written on the disk timer thread.
 */
package io.github.raftns.namesrv.node;
