package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Keeps the sends of one client instance that wait for a response, and reports how each ends. An {@code RPCHook} tells
 * which requests are sends, and the client's table of awaited responses shows when they begin and end. That covers
 * every kind of send and each of its attempts.
 *
 * <p>A {@code SendMessageHook} cannot serve here. A send that is under way when the first one is added throws a {@code
 * NullPointerException} after its message has been stored.
 */
public final class PendingSends {
    /** A repeated send needs some of its timeout for the next broker. */
    private static final Duration TIME_LEFT_MIN = Duration.ofMillis(100);

    private final ClientMembers members;
    private final Client instance;
    private final RemotingClient remoting;
    private final LongSupplier nanoClock;
    private final BiConsumer<PendingSend, SendOutcome> ended;
    private final SendOrigins origins;
    private final ConcurrentMap<Integer, Object> responses;
    private final Map<Object, PendingSend> pending = new ConcurrentHashMap<>();
    private final Map<Object, String> addressOfChannel = new ConcurrentHashMap<>();

    /** The client runs its hooks and then puts the request into its table, on one thread. */
    @SuppressWarnings("ThreadLocalUsage") // each instance needs its own
    private final ThreadLocal<Integer> opaqueOfLastSend = new ThreadLocal<>();

    private volatile boolean isClosed;

    /**
     * Begins to watch the sends.
     *
     * @param guard runs the agent's part on the application's thread, and keeps faults from the application
     * @param ended runs on any thread
     */
    public PendingSends(
            Client instance,
            RemotingClient remoting,
            LongSupplier nanoClock,
            Executor guard,
            BiConsumer<PendingSend, SendOutcome> ended) {
        this.members = instance.members;
        this.instance = instance;
        this.remoting = remoting;
        this.nanoClock = nanoClock;
        this.ended = ended;
        Executor whileOpen = work -> {
            if (!isClosed) {
                guard.execute(work);
            }
        };
        this.origins = new SendOrigins(members, instance.version, nanoClock, whileOpen);
        this.responses = remoting.pendingResponses();
        remoting.replacePendingResponses(new ObservedMap<>(
                responses,
                (opaque, future) -> guard.execute(() -> awaited(opaque, future)),
                opaque -> guard.execute(() -> end(opaque))));
        remoting.beforeEachRequest(request -> whileOpen.execute(() -> requested(request)));
    }

    /** Notes from now on which sends of the present producers may be repeated. Call it again for later ones. */
    public void recordOrigins() {
        instance.applicationProducers().forEach(origins::watch);
        origins.forgetOld();
    }

    /** Returns a live view of the waiting sends, after it has ended those that the client has dropped as timed out. */
    public Collection<PendingSend> waiting() {
        pending.keySet().stream()
                .filter(opaque -> !responses.containsKey(opaque))
                .forEach(this::end);
        addressOfChannel.keySet().removeIf(channel -> !Reflection.<Boolean>call(members.isActive, channel));
        return pending.values();
    }

    /**
     * Ends the wait of a {@linkplain PendingSend#topicIfRepeatable repeatable} send, so that the client's own retry
     * chooses another broker. Returns false if it has ended meanwhile, or has too little time left.
     */
    public boolean repeat(PendingSend send) {
        Duration timeout = Duration.ofMillis(call(members.sends.getTimeoutMillis, send.future));
        if (nanoClock.getAsLong() - send.startNanos()
                        > timeout.minus(TIME_LEFT_MIN).toNanos()
                || pending.remove(send.opaque) == null) {
            return false;
        }
        if (send.origin.filter(origin -> origin.isAsynchronous).isPresent()) {
            remoting.failRequest(send.opaque); // the client retries no asynchronous send that has a response
        } else if (responses.remove(send.opaque) != null) {
            // After a failed request the client would close the connection, and so fail keyed sends too.
            Object refusal = call(
                    members.createResponseCommand,
                    null,
                    SendCodes.SERVICE_NOT_AVAILABLE,
                    "raftns-agent stopped waiting for " + send.address() + " because of its option resendAfter");
            call(members.sends.putResponse, send.future, refusal);
            call(members.sends.executeInvokeCallback, send.future);
            call(members.sends.release, send.future);
        }
        return true;
    }

    /** Stops watching. The hooks stay in the client, and do nothing. */
    public void close() {
        isClosed = true;
    }

    private void requested(Object request) {
        if (SendCodes.isSend(call(members.getCode, request))) {
            Integer opaque = call(members.getOpaque, request);
            opaqueOfLastSend.set(opaque);
            origins.requested(opaque, request);
        }
    }

    private void awaited(Integer opaque, Object future) {
        if (opaque.equals(opaqueOfLastSend.get())) {
            Optional<SendOrigins.Origin> origin = origins.take(opaque);
            String address = addressOf(get(members.sends.channelOfFuture, future));
            if (address != null) {
                pending.put(opaque, new PendingSend(opaque, future, origin, address, nanoClock.getAsLong()));
            }
        }
    }

    /** Returns null if the client has just given the channel up. */
    private String addressOf(Object channel) {
        String address = addressOfChannel.get(channel);
        if (address == null) {
            address = remoting.addressOf(channel).map(instance::addressInRoutes).orElse(null);
            if (address != null) {
                addressOfChannel.put(channel, address);
            }
        }
        return address;
    }

    private void end(Object opaque) {
        PendingSend send = pending.remove(opaque);
        if (send != null) {
            Object response = call(members.sends.getResponseCommand, send.future);
            ended.accept(
                    send,
                    response == null ? SendOutcome.UNANSWERED : SendCodes.outcome(call(members.getCode, response)));
        }
    }
}
