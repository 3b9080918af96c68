/**
 * Runs {@code bin/demo}. {@code DemoMain} handles signals and failures, {@code Demo} starts the processes in a lab,
 * {@code RestartDemo} and {@code HangDemo} cause the faults, and {@code SendTables} formats what the producers report.
 *
 * <p>The objects belong to the main thread. A shutdown hook interrupts it.
 */
package io.github.raftns.lab.demo;
