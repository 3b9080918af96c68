package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.TopicQueues;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Wraps a {@code TopicPublishInfo}, which lists a topic's writable queues. The client replaces it when the route changes.
 *
 * <p>Where the client is free to choose a queue, it takes the next one by a counter in a {@code ThreadLocal}. The agent
 * replaces only that. Selectors still get the whole list, and the client still applies its own rules to the result: it
 * leaves the broker of a failed attempt, and honours {@code sendLatencyFaultEnable}.
 */
final class ProducerQueues extends TopicQueues {
    private final ClientSends client;
    private final SendMembers members;
    private final Object publishInfo;

    ProducerQueues(ClientSends client, String topic, Object publishInfo) {
        super(topic);
        this.client = client;
        this.members = client.sends;
        this.publishInfo = publishInfo;
        List<?> queues = call(members.getMessageQueueList, publishInfo);
        queues.forEach(queue -> brokerNames.add(call(members.getBrokerName, queue)));
    }

    @Override
    public Optional<String> masterAddress(String brokerName) {
        return client.masterAddress(brokerName);
    }

    @Override
    public void chooseBy(Choice choice) {
        Object present = get(members.threadLocalIndex, call(members.getSendWhichQueue, publishInfo));
        if (!(present instanceof Counter) && !brokerNames.isEmpty()) {
            Object index = Reflection.create(members.newThreadLocalIndex);
            Reflection.set(members.threadLocalIndex, index, new Counter(choice));
            call(members.setSendWhichQueue, publishInfo, index);
        }
    }

    /** Every release adds one to this value, stores the sum, and uses it modulo the number of queues. */
    private final class Counter extends ThreadLocal<Integer> {
        private final Choice choice;

        Counter(Choice choice) {
            this.choice = choice;
        }

        @Override
        public Integer get() {
            Integer last = super.get();
            int queues = brokerNames.size();
            OptionalInt next = last == null ? OptionalInt.empty() : OptionalInt.of(Math.floorMod(last + 1, queues));
            OptionalInt chosen = choice.choose(ProducerQueues.this, next);
            return chosen.isPresent() ? Integer.valueOf(chosen.getAsInt() + queues - 1) : last;
        }
    }
}
