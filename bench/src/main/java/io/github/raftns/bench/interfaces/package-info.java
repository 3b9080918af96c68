/**
 * Times each request, HTTP endpoint, client call and {@code ns} command on a {@code Deployment} of brokers. {@code
 * Interfaces} runs the parts in turn, and {@code Timings} measures each call. All run on the main thread.
 */
package io.github.raftns.bench.interfaces;
