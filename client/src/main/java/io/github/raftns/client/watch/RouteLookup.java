package io.github.raftns.client.watch;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.Collection;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** Looks up the routes of many topics in one call. Any thread. */
@FunctionalInterface
public interface RouteLookup {
    /** @return the routes of those that have one; fails with {@code NameServerException} */
    CompletableFuture<Answer<SortedMap<String, Route>>> lookUp(
            Collection<TopicName> topics, Freshness freshness, Duration timeout);
}
