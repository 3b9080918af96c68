/**
 * Explains the state to operators: why a topic has the route that it has, what has changed, and who is connected.
 *
 * <p>{@code EventSearch} selects from the replicated history of events, and {@code EventText} puts an event into words.
 * {@code TopicExplainer} compares a topic's route with the {@code TopicFacts} that the view and the history hold, and
 * {@code Findings} words each cause with its advice. Only {@code LostBrokers} and {@code TopicRemovals} keep state
 * between calls. Workers call the package, and the apply thread calls it for the log line of an event.
 *
 * <p>{@code GroupReport} compares the failover groups with the routes, on any thread. {@code UnroutedTopics} finds the
 * topics that failed brokers have left without a route, from the events that {@code TopicRemovals} indexes.
 *
 * <p>Event loops derive a {@code ClientProfile} from the requests of a connection, and {@code ClientSearch} groups the
 * profiles.
 */
package io.github.raftns.namesrv.state.inspect;
