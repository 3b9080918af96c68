/**
 * Runs a secured cluster under steady churn, and checks that no write is lost and that the resources of the nodes and of
 * an application level off. The test thread starts, pauses and kills the processes. Every other activity has a thread of
 * its own.
 */
package io.github.raftns.e2e.soak;
