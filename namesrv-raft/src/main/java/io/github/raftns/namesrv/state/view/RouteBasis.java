package io.github.raftns.namesrv.state.view;

/**
 * Identifies one version of everything that a route depends on besides its topic's bucket: the group summaries, the order
 * configuration, the outer addresses and the settings. Views that carry the same instance have the same of all these.
 * Compared by identity, so that no two histories can ever be mistaken for each other, and without reference to what it
 * stands for, so that a cache that remembers it keeps no old view alive.
 */
final class RouteBasis {}
