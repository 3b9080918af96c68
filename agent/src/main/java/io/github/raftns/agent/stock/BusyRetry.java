package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Makes producers try another broker when one refuses a synchronous send as {@code SYSTEM_BUSY}, as they do by themselves
 * from 5.3.0 on. Such a broker has not stored the message. The producer's own loop repeats the send, within its own limits
 * of attempts and time. One thread enables and disables it.
 */
public final class BusyRetry {
    private final ClientMembers members;
    private final ClientVersion version;
    private final Collection<?> producers;
    private final RemotingClient remoting;
    private final Map<Object, Set<Integer>> extendedCodes = new HashMap<>(); // by producer
    private boolean hasHook;
    private volatile boolean isEnabled;

    /** @param producers a live view of the instance's producers */
    BusyRetry(ClientMembers members, ClientVersion version, Collection<?> producers, RemotingClient remoting) {
        this.members = members;
        this.version = version;
        this.producers = producers;
        this.remoting = remoting;
    }

    /** Turns the retry on for the present producers. Call it again for later ones. */
    public void enable() {
        if (!version.isBefore(5, 3)) {
            return;
        }
        isEnabled = true;
        if (members.retryResponseCodes.isPresent()) {
            extendedCodes.keySet().retainAll(producers);
            for (Object producer : producers) {
                Set<Integer> codes = get(members.retryResponseCodes.get(), get(members.defaultMQProducer, producer));
                if (codes.add(SendCodes.SYSTEM_BUSY)) {
                    extendedCodes.put(producer, codes);
                }
            }
        } else if (!hasHook) {
            hasHook = true;
            remoting.afterEachResponse(this::makeRetriable);
        }
    }

    /** Undoes {@link #enable}. */
    public void disable() {
        isEnabled = false;
        extendedCodes.values().forEach(codes -> codes.remove(SendCodes.SYSTEM_BUSY));
        extendedCodes.clear();
    }

    /** Before 4.9.2 the retried codes are fixed, so the response gets one of them. Runs on the sender's thread. */
    private void makeRetriable(Object request, Object response) {
        if (isEnabled
                && response != null
                && code(response) == SendCodes.SYSTEM_BUSY
                && SendCodes.isSend(code(request))
                && isInRetryLoop()) {
            call(members.setCode, response, SendCodes.SYSTEM_ERROR);
        }
    }

    private int code(Object command) {
        return call(members.getCode, command);
    }

    /** A send to a chosen queue is never retried, so its caller must see the broker's own code. */
    private static boolean isInRetryLoop() {
        return Arrays.stream(Thread.currentThread().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("sendDefaultImpl"));
    }
}
