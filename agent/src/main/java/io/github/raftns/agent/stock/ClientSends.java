package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.TopicQueues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Adds the queues and the retries of a {@link ClientInstance}'s producers to {@link RemotingSends}. */
final class ClientSends extends RemotingSends {
    /** A broker's VIP channel listens this far below the port that routes show. */
    private static final int VIP_PORT_OFFSET = 2;

    private final ClientInstance client;
    private final Map<Object, Set<Integer>> extendedCodes = new HashMap<>(); // by producer
    private IdentityHashMap<Object, TopicQueues> queues = new IdentityHashMap<>();
    private boolean hasBusyHook;
    private volatile boolean retriesBusy;

    ClientSends(ClientInstance client, LongSupplier nanoClock, Executor guard) {
        super(client.members, Collections.singletonList(client.newRemotingClient()), nanoClock, guard);
        this.client = client;
    }

    /** Makes the producer's own retry loop repeat a synchronous send after {@code SYSTEM_BUSY}, as from 5.3.0 on. */
    @Override
    public void retryBusy(boolean retries) {
        retriesBusy = retries && client.members.version.isBefore(5, 3);
        if (!retriesBusy) {
            extendedCodes.values().forEach(codes -> codes.remove(SendCodes.SYSTEM_BUSY));
            extendedCodes.clear();
        } else if (sends.retryResponseCodes.isPresent()) {
            Collection<?> producers = client.table(sends.producerTable).values();
            extendedCodes.keySet().retainAll(producers);
            for (Object producer : producers) {
                Set<Integer> codes = get(sends.retryResponseCodes.get(), get(sends.defaultMQProducer, producer));
                if (codes.add(SendCodes.SYSTEM_BUSY)) {
                    extendedCodes.put(producer, codes);
                }
            }
        } else if (!hasBusyHook) {
            senders.get(0).addHook("doAfterResponse", given -> guard.execute(() -> makeRetriable(given[1], given[2])));
            hasBusyHook = true;
        }
    }

    /**
     * Before 4.9.2 the retried codes are fixed, so the response gets one of them. A send to a chosen queue does not pass
     * {@code sendDefaultImpl} and is never retried, so its caller must see the broker's own code.
     */
    private void makeRetriable(Object request, Object response) {
        if (retriesBusy
                && response != null
                && Reflection.<Integer>call(client.members.getCode, response) == SendCodes.SYSTEM_BUSY
                && SendCodes.isSend(call(client.members.getCode, request))
                && Arrays.stream(Thread.currentThread().getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("sendDefaultImpl"))) {
            call(sends.setCode, response, SendCodes.SYSTEM_ERROR);
        }
    }

    @Override
    public void recordOrigins() {
        client.applicationProducers(sends.producerTable).values().forEach(origins::watch);
        origins.forgetOld();
    }

    /** The application's producers mostly share a topic's queues, which stay the same until the route changes. */
    @Override
    public List<TopicQueues> topicQueues() {
        IdentityHashMap<Object, TopicQueues> all = new IdentityHashMap<>();
        for (Object producer : client.applicationProducers(sends.producerTable).values()) {
            Map<String, ?> topics = get(sends.topicPublishInfoTable, producer);
            topics.forEach((topic, info) ->
                    all.put(info, queues.computeIfAbsent(info, first -> new ProducerQueues(this, topic, info))));
        }
        queues = all;
        return new ArrayList<>(all.values());
    }

    Optional<String> masterAddress(String brokerName) {
        return client.masterAddress(brokerName);
    }

    /** Turns the address of a master's VIP channel into the one that routes show. */
    @Override
    String addressInRoutes(String dialled) {
        Set<String> masters = new HashSet<>();
        client.brokers().keySet().forEach(name -> masterAddress(name).ifPresent(masters::add));
        int port = dialled.lastIndexOf(':') + 1;
        String regular = dialled.substring(0, port) + (Integer.parseInt(dialled.substring(port)) + VIP_PORT_OFFSET);
        return !masters.contains(dialled) && masters.contains(regular) ? regular : dialled;
    }
}
