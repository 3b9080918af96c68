/**
 * Holds the tests with real processes that assert no elapsed time and need no root. {@code mvn verify -Pci} runs all but
 * those of the group {@code slow}. The long forms are in {@code io.github.raftns.e2e}.
 */
package io.github.raftns.it;
