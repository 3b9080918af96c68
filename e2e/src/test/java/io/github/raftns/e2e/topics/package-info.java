/** Tests {@code ns topics check} and {@code ns topics spread} with stock brokers and consumers. */
package io.github.raftns.e2e.topics;
