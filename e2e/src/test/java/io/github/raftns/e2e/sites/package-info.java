/** Tests clusters whose nodes are on distant sites, joined by slow or lossy links. Needs root. */
package io.github.raftns.e2e.sites;
