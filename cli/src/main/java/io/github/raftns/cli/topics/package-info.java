/**
 * Finds the masters that lack topics, copies topics to them so that no consumer skips a message, and finds out when a
 * drained broker may stop. See docs/operations/brokers.md. Everything runs on the command's main thread, except that
 * {@link Spread} runs each target on a thread of its own. A fault is a {@link TopicsFailure}.
 */
package io.github.raftns.cli.topics;
