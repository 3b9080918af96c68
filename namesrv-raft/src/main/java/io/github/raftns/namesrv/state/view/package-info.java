/**
 * Holds the immutable in-memory copy of the replicated state from which lookups are answered.
 *
 * <p>After each batch of log entries the apply thread passes the changed rows to {@code RouteViewHolder.publish}. A
 * {@code ViewEdit} applies them to the current {@code RouteView}, through one {@code GroupViewEdit} for each broker name,
 * and builds the next view, which shares all that did not change. The holder then swaps its one volatile reference, and
 * from that moment a registration is visible.
 *
 * <p>A lookup takes the view from the holder and calls {@code RouteView.route}. That finds the topic's
 * {@code TopicBucket} in the {@code TopicIndex} and returns the bytes cached in {@code RouteBodies}. The first lookup
 * after a change reads from the bucket what each broker name has reported of the topic. {@code RouteAssembly} builds
 * the route from those reports and from each name's {@code BrokerGroupSummary}, and the view encodes it.
 *
 * <p>Only the apply thread publishes; any thread reads, without locks.
 */
package io.github.raftns.namesrv.state.view;
