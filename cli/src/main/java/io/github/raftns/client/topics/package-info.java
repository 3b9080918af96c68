/**
 * Finds the masters that lack topics, and copies topics to them so that no consumer skips a message. See
 * docs/operations/brokers.md. Everything runs on the command's main thread, and fails with a {@link TopicsFailure}.
 */
package io.github.raftns.client.topics;
