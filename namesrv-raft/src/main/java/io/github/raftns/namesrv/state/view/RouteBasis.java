package io.github.raftns.namesrv.state.view;

/**
 * Identifies one version of everything that a route depends on besides its topic's bucket: the group summaries, the
 * order configuration, the outer addresses and the settings. Views that share an instance agree in all of these.
 * Instances are compared by identity, so versions from two histories never match. They have no fields, so a cache that
 * keeps one retains no old view.
 */
final class RouteBasis {}
