package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.List;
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
public final class TopicQueues {
    /** Changes the client's choice. It runs on the application's threads. */
    public interface Choice {
        /**
         * Returns the position of the queue to use, or nothing to leave the choice to the client.
         *
         * @param next the position that the client would use, or nothing if this thread would begin at a random one
         */
        OptionalInt choose(OptionalInt next);
    }

    private final SendMembers members;
    private final String topic;
    private final Object publishInfo;

    TopicQueues(SendMembers members, String topic, Object publishInfo) {
        this.members = members;
        this.topic = topic;
        this.publishInfo = publishInfo;
    }

    public String topic() {
        return topic;
    }

    /** Returns the broker name of each queue, by its position. */
    public List<String> brokerNames() {
        List<?> queues = call(members.getMessageQueueList, publishInfo);
        return queues.stream()
                .map(queue -> Reflection.<String>call(members.getBrokerName, queue))
                .collect(Collectors.toList());
    }

    /** Installs a choice unless there is one. The function gets the {@link #brokerNames}. */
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
