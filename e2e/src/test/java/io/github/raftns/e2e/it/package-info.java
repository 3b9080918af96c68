/**
 * Holds the tests with real processes that need no root. {@code mvn verify -Pci} runs all but those of the group {@code
 * slow}. The longer tests are in {@code io.github.raftns.e2e}.
 */
package io.github.raftns.e2e.it;
