/**
 * Holds the JMH benchmarks of the parts on the two hot paths, lookup and registration; {@code bin/bench micro} runs
 * them. They run on JMH's threads.
 */
package io.github.raftns.bench.micro;
