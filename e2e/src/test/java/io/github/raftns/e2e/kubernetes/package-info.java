/**
 * Checks the Helm chart and the Compose example without running a container. {@code Chart} runs the real {@code helm},
 * which must be on the PATH, and {@code ControlPlane} an API server. The test thread owns everything.
 */
package io.github.raftns.e2e.kubernetes;
