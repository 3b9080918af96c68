/**
 * Holds the short tests with real processes that {@code mvn verify} runs: a stock broker through a leader kill, a
 * comparison with stock NameServers, and refused starts. They assert no elapsed time and need no root. The long forms
 * are in {@code io.github.raftns.e2e}.
 */
package io.github.raftns.it;
