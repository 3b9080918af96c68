/**
 * Checks the Dockerfile and the Helm chart without a container engine. {@code Chart} runs the real {@code helm}, which
 * must be on the PATH. {@code Image} and {@code StatefulSet} stand in for a container engine and for Kubernetes, with
 * the kernel's namespaces, and need root. The test thread owns everything.
 */
package io.github.raftns.e2e.kubernetes;
