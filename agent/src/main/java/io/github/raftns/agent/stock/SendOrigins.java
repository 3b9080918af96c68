package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Finds out which sends the client would retry at another broker. A request does not show who chose its queue, so a
 * {@code CheckForbiddenHook} records the call stack of each send. In 5.x another thread then writes an asynchronous
 * request, so the two are matched by the message's unique key, or by the body of a batch. An application may reuse a
 * message, so sends that have the same key at the same time are not repeated.
 */
final class SendOrigins {
    private static final String UNIQUE_KEY = "UNIQ_KEY";
    private static final String TRANSACTION_PREPARED = "TRAN_MSG";
    private static final char AFTER_NAME = 1;
    private static final char AFTER_VALUE = 2;

    /** A send that has not been written by then has failed to connect. */
    private static final Duration FORGET_AFTER = Duration.ofSeconds(5);

    /** Describes the call of one attempt. Only the thread that polls examines it. */
    static final class Origin {
        final boolean isAsynchronous;
        private final long nanos;
        private final Optional<Throwable> stack;
        private final boolean isAmbiguous;

        /** @param stack is absent if the send must not be repeated, whichever method started it */
        private Origin(boolean isAsynchronous, long nanos, Optional<Throwable> stack, boolean isAmbiguous) {
            this.isAsynchronous = isAsynchronous;
            this.nanos = nanos;
            this.stack = stack;
            this.isAmbiguous = isAmbiguous;
        }

        /** A send with a selector or a queue reaches {@code sendKernelImpl} from other methods. */
        boolean isRepeatable() {
            StackTraceElement[] frames = stack.map(Throwable::getStackTrace).orElse(new StackTraceElement[0]);
            for (int i = 0; i + 1 < frames.length; i++) {
                if (frames[i].getMethodName().equals("sendKernelImpl")) {
                    return frames[i + 1].getMethodName().equals("sendDefaultImpl");
                }
            }
            return false;
        }
    }

    private final ClientMembers members;
    private final SendMembers sends;
    private final boolean retriesAsynchronously;
    private final LongSupplier nanoClock;
    private final Executor guard;

    /** The key is first that of the message, and then the opaque of its request. */
    private final Map<Object, Origin> origins = new ConcurrentHashMap<>();

    /** The hash code of the key that a thread has last sent, and how often in a row. */
    @SuppressWarnings("ThreadLocalUsage") // it ends with its instance
    private final ThreadLocal<int[]> lastKeyAndAttempts = ThreadLocal.withInitial(() -> new int[2]);

    SendOrigins(ClientMembers members, SendMembers sends, LongSupplier nanoClock, Executor guard) {
        this.members = members;
        this.sends = sends;
        // Older clients give the retry of an asynchronous send a timeout of 0.
        this.retriesAsynchronously = !members.version.isBefore(4, 7);
        this.nanoClock = nanoClock;
        this.guard = guard;
    }

    /** Gives the producer the hook unless it has it. */
    void watch(Object producer) {
        List<Object> hooks = new ArrayList<>(get(sends.checkForbiddenHookList, producer));
        if (hooks.stream().noneMatch(Reflection::isImplementedHere)) {
            Object settings = get(sends.defaultMQProducer, producer);
            hooks.add(Reflection.implement(sends.forbiddenHookType, (proxy, method, arguments) -> {
                if (method.getName().equals("hookName")) {
                    return "raftns-agent";
                }
                guard.execute(() -> called(settings, arguments[0]));
                return null;
            }));
            Reflection.set(sends.checkForbiddenHookList, producer, hooks); // a send may be iterating over the old list
        }
    }

    void forgetOld() {
        long now = nanoClock.getAsLong();
        origins.values().removeIf(origin -> now - origin.nanos > FORGET_AFTER.toNanos());
    }

    void requested(Integer opaque, Object request) {
        if (origins.isEmpty()) {
            return;
        }
        Object body = call(members.getBody, request);
        Object key = body != null && origins.containsKey(body) ? body : uniqueKey(request);
        Origin origin = origins.get(key);
        if (origin != null && !origin.isAmbiguous && origins.remove(key, origin)) {
            origins.put(opaque, origin);
        }
    }

    Optional<Origin> take(Integer opaque) {
        return origins.isEmpty() ? Optional.empty() : Optional.ofNullable(origins.remove(opaque));
    }

    private void called(Object settings, Object context) {
        Object message = call(sends.getMessage, context);
        boolean isBatch = message instanceof Iterable;
        Object key = isBatch ? call(sends.getBody, message) : call(sends.getProperty, message, UNIQUE_KEY);
        String mode =
                Reflection.<Enum<?>>call(sends.getCommunicationMode, context).name();
        boolean isAsynchronous = mode.equals("ASYNC");
        int retries = call(
                isAsynchronous ? sends.getRetryTimesWhenSendAsyncFailed : sends.getRetryTimesWhenSendFailed, settings);
        boolean isTransactional = Boolean.parseBoolean(call(sends.getProperty, message, TRANSACTION_PREPARED));
        boolean hasRetry =
                (isAsynchronous ? retriesAsynchronously : mode.equals("SYNC")) && countAttempt(key) <= retries;
        Optional<Throwable> stack = hasRetry && !isTransactional ? Optional.of(new Throwable()) : Optional.empty();
        Origin origin = new Origin(isAsynchronous, nanoClock.getAsLong(), stack, false);
        origins.merge(key, origin, (earlier, later) -> new Origin(isAsynchronous, later.nanos, Optional.empty(), true));
    }

    /** The attempts of a synchronous send follow each other on one thread. */
    private int countAttempt(Object key) {
        int[] last = lastKeyAndAttempts.get();
        last[1] = last[0] == key.hashCode() ? last[1] + 1 : 1;
        last[0] = key.hashCode();
        return last[1];
    }

    /** Returns an empty text if the header has none. */
    private String uniqueKey(Object request) {
        String properties = AFTER_VALUE + sends.read(sends.propertiesOfHeader, request) + AFTER_VALUE;
        String name = AFTER_VALUE + UNIQUE_KEY + AFTER_NAME;
        int found = properties.indexOf(name);
        return found < 0 ? "" : properties.substring(found + name.length(), properties.indexOf(AFTER_VALUE, found + 1));
    }
}
