/**
 * Sends requests to NameServers and measures the answers, without a stock client. {@code RawClient} writes single
 * requests by hand. {@code SimulatedBrokers}, {@code ManyWatchers}, {@code LookupFlood} and {@code WaitingReadFlood}
 * put load on a node. {@code LookupTimer} and {@code OpenLoopRequests} send at a fixed rate and time each answer.
 *
 * <p>The test thread starts and closes each of them; each class says which threads of its own it runs.
 */
package io.github.raftns.lab.traffic;
