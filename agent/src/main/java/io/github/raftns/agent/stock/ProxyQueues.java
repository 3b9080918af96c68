package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import io.github.raftns.agent.client.TopicQueues;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Lists the writable queues of one {@code MessageQueueView}. RocketMQ's proxy makes a new view at each of its lookups. */
final class ProxyQueues extends TopicQueues {
    private final ProxySends.Members members;
    private final Object view;
    private final List<?> queues;
    private volatile Choice choice; // null until a broker has been sick

    ProxyQueues(ProxySends.Members members, String topic, Object view, Choice choice) {
        super(topic);
        this.members = members;
        this.view = view;
        this.choice = choice;
        this.queues = call(members.getQueues, call(members.getWriteSelector, view));
        queues.forEach(queue -> brokerNames.add(call(members.getBrokerName, queue)));
    }

    /** Returns the queues of the topic's latest view, for which the same choice holds from its first send on. */
    @SuppressWarnings("ReferenceEquality") // the proxy makes a new view for a changed route
    ProxyQueues at(Object latest) {
        return latest == view ? this : new ProxyQueues(members, topic, latest, choice);
    }

    @Override
    public Optional<String> masterAddress(String brokerName) {
        return Optional.ofNullable(call(members.getBrokerAddr, queues.get(brokerNames.indexOf(brokerName))));
    }

    @Override
    public void chooseBy(Choice given) {
        choice = given;
    }

    boolean hasChoice() {
        return choice != null;
    }

    /** Returns a queue, or nothing to leave the choice to the proxy. */
    Optional<Object> choose() {
        OptionalInt position = hasChoice() ? choice.choose(this, OptionalInt.empty()) : OptionalInt.empty();
        return position.isPresent() ? Optional.of(queues.get(position.getAsInt())) : Optional.empty();
    }
}
