/**
 * Runs the image, the Compose example and the chart under Docker and Kubernetes. The tests take both as given, and reach
 * them only through the commands {@code docker}, {@code kubectl}, {@code helm} and {@code $RAFTNS_LOAD_IMAGE}.
 */
package io.github.raftns.e2e.containers;
