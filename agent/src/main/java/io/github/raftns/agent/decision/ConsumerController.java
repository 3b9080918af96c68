package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Consumers;
import io.github.raftns.agent.client.RouteSummary;
import io.github.raftns.agent.decision.ConsumerRules.Step;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Gathers the facts for {@link ConsumerRules}, and carries out what those say.
 *
 * <p>The agent holds the client's lock for one heartbeat at a time, which takes 3 s for each hung broker. A consumer
 * that shuts down meanwhile may fail to unregister, so the agent unregisters its group afterwards. A producer in that
 * case stays known to the brokers for two minutes, as after one of the client's own heartbeats.
 */
final class ConsumerController implements PartController {
    private final PartContext part;
    private final Consumers consumers;
    private final RouteController routeController;
    private final BackgroundTask heartbeatTask;
    private final BackgroundTask offsetTask;
    private final BackgroundTask popTask;
    private final long startNanos;
    private final ConsumerRules.Facts facts = new ConsumerRules.Facts();
    private Map<String, RouteSummary> routes = Collections.emptyMap();
    private long returnedMasters;
    private volatile boolean isHeartbeatOutdated;
    private volatile boolean isActive;

    ConsumerController(PartContext part, RouteController routeController) {
        this.part = part;
        this.consumers = part.client.consumers(work -> part.guard("keep a consumer's offsets", work));
        this.routeController = routeController;
        this.heartbeatTask = part.task("send a heartbeat");
        this.offsetTask = part.task("store a queue's first offset");
        this.popTask = part.task("ask for a pop consumer's queues");
        this.startNanos = part.agent.nanoClock.getAsLong();
    }

    @Override
    public void scan() {
        // Without the agent, a consumer with no queues does not rewrite its offset file, so it keeps all offsets.
        consumers.keepOffsets((topic, hasQueues) -> part.agent.serves(topic) || !hasQueues);
        isActive = true;
        consumers.startEmptyQueuesAtZero(topic -> isActive && part.agent.serves(topic));
        facts.servedTopics = routeController.subscribedTopics().stream()
                .filter(part.agent::serves)
                .collect(Collectors.toSet());
        facts.hasOnlyPopConsumers = consumers.hasOnlyPopConsumers();
        facts.topicsLackingOffset = consumers.topicsLackingOffset();
        facts.topicsLackingPopBroker = consumers.topicsLackingPopBroker();
    }

    @Override
    public void observe() {
        facts.now = TimeUnit.NANOSECONDS.toMillis(part.agent.nanoClock.getAsLong() - startNanos);
        facts.isHeartbeatInFlight = !heartbeatTask.isIdle();
        facts.isHeartbeatOutdated = isHeartbeatOutdated;
        facts.isQueryInFlight = !offsetTask.isIdle() || !popTask.isIdle();
        Map<String, RouteSummary> latest = consumers.routes(facts.servedTopics);
        if (!latest.equals(routes)) {
            facts.changedAt = facts.now;
            facts.rebalancesSinceChange = 0;
            if (RouteSummary.hasNewAddressOrMaster(routes.values(), latest.values())) {
                facts.heartbeatsSinceNewBroker = 0;
            }
        }
        routes = latest;
        // A restarted master has forgotten the consumers. Their queues are the same, so they need no rebalance.
        if (returnedMasters != routeController.returnedMasters() && !latest.isEmpty()) {
            facts.changedAt = facts.now;
            facts.heartbeatsSinceNewBroker = 0;
        }
        returnedMasters = routeController.returnedMasters();
    }

    @Override
    public void poll() {
        ConsumerRules.Needs needs = ConsumerRules.needs(facts);
        consumers.postSubscriptions(needs.postedSubscriptions);
        consumers.keepConnections(needs.keptConnections);
        if (needs.step == Step.REBALANCE) {
            consumers.rebalance();
        } else if (needs.step != Step.NOTHING) {
            heartbeatTask.run(() -> sendHeartbeat(needs.step));
            facts.heartbeatsSinceNewBroker++;
            facts.heartbeatAt = facts.now;
        }
        if (needs.step != Step.NOTHING && needs.step != Step.HEARTBEAT) {
            facts.rebalancesSinceChange++;
            facts.rebalancedAt = facts.now;
        }
        if (!needs.storedOffsets.isEmpty() && offsetTask.isIdle()) {
            offsetTask.start(() -> consumers.storeOffsets(needs.storedOffsets));
            facts.topicsLackingOffset = Collections.emptySet();
        }
        if (!needs.popQueries.isEmpty() && popTask.isIdle()) {
            popTask.run(() -> consumers.queryPopAssignments(needs.popQueries));
            facts.popQueriedAt = facts.now;
        }
    }

    @Override
    public void stop() {
        isActive = false;
        consumers.postSubscriptions(false);
        consumers.keepConnections(false);
    }

    /**
     * Runs on a worker. A consumer that shuts down meanwhile would stay registered, and its queues unread: before 4.9.1 it
     * gives up when it has waited 3 s for the heartbeat's lock, and in later releases the heartbeat registers it again.
     */
    private void sendHeartbeat(Step step) {
        isHeartbeatOutdated = true;
        Map<String, List<Long>> sent = consumers.subscriptionVersions();
        consumers.sendHeartbeat(step == Step.REBALANCE_DURING_HEARTBEAT ? consumers::rebalance : () -> {});
        boolean isCurrent = consumers.subscriptionVersions().equals(sent);
        if (step == Step.HEARTBEAT_THEN_REBALANCE) {
            consumers.rebalance();
        }
        for (String group : sent.keySet()) {
            if (!isCurrent && !consumers.subscriptionVersions().containsKey(group) && part.client.isRunning()) {
                consumers.unregister(group);
            }
        }
        isHeartbeatOutdated = !isCurrent;
    }
}
