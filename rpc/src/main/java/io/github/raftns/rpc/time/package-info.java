/**
 * Makes time injectable. Code takes a {@code MonotonicClock}, a {@code WallClock} or {@code Timers} as an argument;
 * {@code SystemTime} implements them and is the only class that reads the machine's clocks, and tests use a manual
 * implementation. {@code DaemonThreads} makes threads, and {@code Futures} reads why a future failed.
 *
 * <p>{@code SystemTime} owns one timer thread.
 */
package io.github.raftns.rpc.time;
