package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Makes the push consumers of an instance send their subscription with each pull for a while, by their own setting
 * {@code postSubscriptionWhenPull}. A broker otherwise refuses a pull whose subscription is newer than the last
 * heartbeat, and the consumer then pauses that queue for 3 s. Used by one thread.
 */
public final class PushConsumers {
    private final ClientMembers members;
    private final Collection<?> consumers;
    private final List<Object> changed = new ArrayList<>();

    /** @param consumers a live view of the instance's consumers of all kinds */
    PushConsumers(ClientMembers members, Collection<?> consumers) {
        this.members = members;
        this.consumers = consumers;
    }

    public void postSubscriptions() {
        for (Object consumer : consumers) {
            if (members.isPushConsumer(consumer)) {
                Object settings = get(members.defaultMQPushConsumer, consumer);
                if (!Reflection.<Boolean>call(members.isPostSubscriptionWhenPull, settings)) {
                    call(members.setPostSubscriptionWhenPull, settings, true);
                    changed.add(settings);
                }
            }
        }
    }

    /** Gives the consumers their own setting back. */
    public void restore() {
        changed.forEach(settings -> call(members.setPostSubscriptionWhenPull, settings, false));
        changed.clear();
    }
}
