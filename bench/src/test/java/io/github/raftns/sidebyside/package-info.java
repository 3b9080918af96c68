/**
 * The same requests to stock NameServers and to a cluster of ours: every difference between the replies is either on
 * the list of {@link io.github.raftns.sidebyside.ToleratedDifferences} or a fault. Requests are written and
 * replies read by hand, by no code under test.
 */
package io.github.raftns.sidebyside;
