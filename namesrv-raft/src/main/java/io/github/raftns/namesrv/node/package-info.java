/**
 * Starts and stops one NameServer node. This is the only package that knows all the others.
 *
 * <p>At the start, {@code NodeMain} reads the command line and the configuration, and {@code NodeProcess} checks the
 * ports. {@code NameServerNode} locks the data directory, opens the HTTP port and the {@code RaftPort}, and starts the
 * lifecycle. Whenever that finds the directory fit to vote, {@code NodeAssembly} creates the threads, sockets and JRaft
 * group of a {@code NodeRuntime}, which starts them. {@code NodeCore} builds the node's logic on those, as it does on
 * simulated ones in tests. {@code StartupGate} opens the {@code RemotingPort} once the runtime is a caught-up member;
 * from there, requests go to the {@code handler} package. {@code ViewPublisher} passes on each applied batch of the log.
 *
 * <p>The main thread starts the node and a shutdown hook closes it. The lifecycle's thread starts and stops runtimes.
 * {@code ViewPublisher} runs on the apply thread, {@code InitialSettings} and {@code StaleStart} on the timer thread,
 * and the small files in the data directory are written on the disk timer thread.
 */
package io.github.raftns.namesrv.node;
