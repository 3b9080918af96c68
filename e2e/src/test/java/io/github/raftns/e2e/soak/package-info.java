/**
 * Runs a secured cluster under steady churn, and checks that the nodes' resources level off and that no write is lost.
 * The test thread starts and kills the processes. Every other activity has a thread of its own.
 */
package io.github.raftns.e2e.soak;
