package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Wraps a {@code TopicPublishInfo}, which lists a topic's writable queues. The client replaces it when the route changes.
 *
 * <p>Where the client is free to choose a queue, it takes the next one by a counter in a {@code ThreadLocal}. The agent
 * replaces only that. Selectors still get the whole list, and the client still applies its own rules to the result: it
 * leaves the broker of a failed attempt, and honours {@code sendLatencyFaultEnable}.
 */
final class ProducerQueues implements TopicQueues {
    private final ClientInstance instance;
    private final SendMembers members;
    private final String topic;
    private final Object publishInfo;

    ProducerQueues(ClientInstance instance, String topic, Object publishInfo) {
        this.instance = instance;
        this.members = instance.members.sends;
        this.topic = topic;
        this.publishInfo = publishInfo;
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public List<String> brokerNames() {
        List<?> queues = call(members.getMessageQueueList, publishInfo);
        return queues.stream()
                .map(queue -> Reflection.<String>call(members.getBrokerName, queue))
                .collect(Collectors.toList());
    }

    @Override
    public Optional<String> masterAddress(String brokerName) {
        return instance.masterAddress(brokerName);
    }

    @Override
    public void chooseBy(Function<List<String>, Choice> newChoice) {
        if (get(members.threadLocalIndex, call(members.getSendWhichQueue, publishInfo)) instanceof Counter) {
            return;
        }
        List<String> names = brokerNames();
        if (!names.isEmpty()) {
            Object index = Reflection.create(members.newThreadLocalIndex);
            Reflection.set(members.threadLocalIndex, index, new Counter(names.size(), newChoice.apply(names)));
            call(members.setSendWhichQueue, publishInfo, index);
        }
    }

    /** Every release adds one to this value, stores the sum, and uses it modulo the number of queues. */
    private static final class Counter extends ThreadLocal<Integer> {
        private final int queues;
        private final Choice choice;

        Counter(int queues, Choice choice) {
            this.queues = queues;
            this.choice = choice;
        }

        @Override
        public Integer get() {
            Integer last = super.get();
            OptionalInt chosen =
                    choice.choose(last == null ? OptionalInt.empty() : OptionalInt.of(Math.floorMod(last + 1, queues)));
            return chosen.isPresent() ? Integer.valueOf(chosen.getAsInt() + queues - 1) : last;
        }
    }
}
