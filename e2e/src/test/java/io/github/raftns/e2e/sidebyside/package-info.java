/**
 * Sends the same requests to stock NameServers and to raftns, and compares the replies.
 *
 * <p>{@code Corpus} and {@code RandomSequence} produce the requests, {@link io.github.raftns.e2e.sidebyside.SideBySide}
 * sends them, and {@code Comparison} fails on any difference that {@code ToleratedDifferences} does not list.
 * {@code RawFrame} writes and reads the frames without the code under test. The test thread owns all state.
 */
package io.github.raftns.e2e.sidebyside;
