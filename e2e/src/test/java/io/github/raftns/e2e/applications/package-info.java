/**
 * Compares what producers and consumers experience under raftns and under a stock NameServer. The same real brokers
 * register with both, and something happens to one of them. A <i>cell</i> is one workload with one client. It runs once
 * on each <i>side</i>, which is a NameServer with or without the agent. All state belongs to the test thread.
 */
package io.github.raftns.e2e.applications;
