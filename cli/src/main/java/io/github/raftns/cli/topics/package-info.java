/**
 * Finds the masters that lack topics, copies topics to them so that no consumer skips a message, and finds out when a
 * drained broker may stop. See docs/operations/brokers.md. The command's main thread owns all state, except that
 * {@link Spread} runs each target on a virtual thread of its own. Requests block, and those that go side by side have a
 * virtual thread each. A fault is a {@link TopicsFailure}.
 */
package io.github.raftns.cli.topics;
