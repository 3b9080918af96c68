/**
 * Starts, pauses and kills the child processes of a test or benchmark, and makes sure that none outlives it. A test
 * opens a {@code Lab}, which has a directory and a block of ports, and starts a {@code JavaProgram} in it as a
 * {@code ChildProcess}; {@code RestartableProcess} is the base for servers that are killed and started again.
 * {@code MavenClassPath} and {@code BuildCache} provide the class paths of other programs.
 *
 * <p>The objects belong to the test thread. Each child has a reader thread for its output.
 */
package io.github.raftns.lab.process;
