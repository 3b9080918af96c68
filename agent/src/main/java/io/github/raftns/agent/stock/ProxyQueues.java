package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * Lists the writable queues of one topic in RocketMQ's proxy. The proxy makes a new {@code MessageQueueView} at each of
 * its own lookups, and the agent's choice holds for that from its first send on.
 */
final class ProxyQueues implements TopicQueues {
    private final ProxyMembers members;
    private final String topic;

    private volatile Queues latest;
    private volatile Function<List<String>, Choice> newChoice; // null until a broker has been sick

    ProxyQueues(ProxyMembers members, String topic, Object view) {
        this.members = members;
        this.topic = topic;
        this.latest = new Queues(members, view);
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public List<String> brokerNames() {
        return latest.brokerNames;
    }

    @Override
    public Optional<String> masterAddress(String brokerName) {
        return Optional.ofNullable(latest.masterAddresses.get(brokerName));
    }

    @Override
    public void chooseBy(Function<List<String>, Choice> given) {
        if (newChoice == null) {
            newChoice = given;
        }
    }

    boolean hasChoice() {
        return newChoice != null;
    }

    /** Makes the other methods describe this view. */
    void follow(Object view) {
        queuesOf(view);
    }

    /** Returns a queue of this view, or nothing to leave the choice to the proxy. */
    Optional<Object> choose(Object view) {
        return newChoice == null ? Optional.empty() : queuesOf(view).choose(newChoice);
    }

    private Queues queuesOf(Object view) {
        Queues queues = latest;
        if (queues.view != view) {
            queues = new Queues(members, view);
            latest = queues;
        }
        return queues;
    }

    /** Holds the queues of one view. */
    private static final class Queues {
        final Object view;
        final List<String> brokerNames = new ArrayList<>();
        final Map<String, String> masterAddresses = new HashMap<>();
        private final List<?> queues;
        private volatile Choice choice; // null until it is needed; it has no state, so two threads may each make one

        Queues(ProxyMembers members, Object view) {
            this.view = view;
            this.queues = call(members.getQueues, call(members.getWriteSelector, view));
            for (Object queue : queues) {
                String name = call(members.getBrokerName, queue);
                brokerNames.add(name);
                masterAddresses.put(name, call(members.getBrokerAddr, queue));
            }
        }

        Optional<Object> choose(Function<List<String>, Choice> newChoice) {
            if (choice == null) {
                choice = newChoice.apply(brokerNames);
            }
            OptionalInt position = choice.choose(OptionalInt.empty());
            return position.isPresent() ? Optional.of(queues.get(position.getAsInt())) : Optional.empty();
        }
    }
}
