package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.PendingSend;
import io.github.raftns.agent.client.SendOutcome;
import io.github.raftns.agent.client.Sends;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Watches the sends on the remoting clients of a client instance or a proxy. An {@code RPCHook} tells which requests are
 * sends, and the table of awaited responses shows when they begin and end. That covers every kind of send and each of
 * its attempts. docs/design/agent.md says why the client's other hooks cannot serve.
 */
abstract class RemotingSends implements Sends {
    final SendMembers sends;
    final List<RemotingClient> senders;
    final Executor guard;
    final SendOrigins origins;
    private final ClientMembers members;
    private final LongSupplier nanoClock;
    private final Map<Object, Send> pending = new ConcurrentHashMap<>(); // by opaque, which is unique in the process
    private final Map<Integer, RemotingClient> pulls = new ConcurrentHashMap<>(); // by opaque
    private final Map<Object, String> addressOfChannel = new ConcurrentHashMap<>();

    /** Holds an opaque and a topic. The client runs its hooks and then puts the request into its table, on one thread. */
    @SuppressWarnings("ThreadLocalUsage") // each instance needs its own
    private final ThreadLocal<Map.Entry<Integer, String>> lastSend = new ThreadLocal<>();

    @SuppressWarnings("ThreadLocalUsage") // as above
    private final ThreadLocal<Integer> lastPull = new ThreadLocal<>();

    private volatile BiConsumer<PendingSend, SendOutcome> ended; // null while it does not watch

    RemotingSends(ClientMembers members, List<RemotingClient> senders, LongSupplier nanoClock, Executor guard) {
        this.members = members;
        this.sends = members.part(SendMembers.class, SendMembers::new);
        this.senders = senders;
        this.nanoClock = nanoClock;
        this.guard = guard;
        this.origins = new SendOrigins(members, sends, nanoClock, this::whileWatching);
    }

    /** Returns the address under which routes show the broker that was dialled at this one. */
    String addressInRoutes(String dialled) {
        return dialled;
    }

    @Override
    public void watch(BiConsumer<PendingSend, SendOutcome> listener) {
        ended = listener;
        for (RemotingClient remoting : senders) {
            if (!(remoting.pendingResponses() instanceof ObservedMap)) {
                remoting.replacePendingResponses(new ObservedMap<>(
                        remoting.pendingResponses(),
                        (opaque, future) -> whileWatching(() -> awaited(remoting, opaque, future)),
                        opaque -> whileWatching(() -> end(opaque))));
                remoting.addHook("doBeforeRequest", arguments -> whileWatching(() -> requested(arguments[1])));
            }
        }
    }

    /** The hooks stay in the client, and do nothing. */
    @Override
    public void stopWatching() {
        ended = null;
        pending.clear();
        pulls.clear();
    }

    final void whileWatching(Runnable work) {
        if (ended != null) {
            guard.execute(work);
        }
    }

    /** This also ends the sends that the client has dropped as timed out. */
    @Override
    public List<PendingSend> waiting() {
        pending.values().stream()
                .filter(send -> !send.remoting.pendingResponses().containsKey(send.opaque))
                .forEach(send -> end(send.opaque));
        pulls.entrySet().removeIf(pull -> !pull.getValue().pendingResponses().containsKey(pull.getKey()));
        addressOfChannel.keySet().removeIf(channel -> !Reflection.<Boolean>call(members.isActive, channel));
        return new ArrayList<>(pending.values());
    }

    /** A proxy has several connections to each broker, and the first stands for all. */
    @Override
    public boolean isConnected(String address) {
        return senders.get(0).connection(address).isPresent();
    }

    @Override
    public Optional<Connection> connect(String address) {
        return senders.get(0).connect(address);
    }

    @Override
    public boolean hasRequestsOnClosedConnections(boolean onlyPulls) {
        return senders.stream()
                .flatMap(remoting -> remoting.pendingResponses().entrySet().stream())
                .filter(request -> !onlyPulls || pulls.containsKey(request.getKey()))
                .anyMatch(request -> isOnClosedConnection(request.getValue()));
    }

    @Override
    public void failRequestsOnClosedConnections(boolean onlyPulls) {
        senders.forEach(remoting -> remoting.pendingResponses().forEach((opaque, future) -> {
            if ((!onlyPulls || pulls.containsKey(opaque)) && isOnClosedConnection(future)) {
                call(sends.requestFail, remoting.client, opaque);
            }
        }));
    }

    /** Netty removes the handlers of a closed channel only after they have processed the responses that it had read. */
    private boolean isOnClosedConnection(Object future) {
        return call(sends.firstHandler, call(sends.pipeline, get(sends.channelOfFuture, future))) == null;
    }

    private void requested(Object request) {
        int code = call(members.getCode, request);
        if (SendCodes.isPull(code)) {
            lastPull.set(call(members.getOpaque, request));
        } else if (SendCodes.isSend(code)) {
            Integer opaque = call(members.getOpaque, request);
            lastSend.set(new AbstractMap.SimpleImmutableEntry<>(opaque, sends.read(sends.topicOfHeader, request)));
            origins.requested(opaque, request);
        }
    }

    private void awaited(RemotingClient remoting, Integer opaque, Object future) {
        if (opaque.equals(lastPull.get())) {
            pulls.put(opaque, remoting);
        }
        Map.Entry<Integer, String> last = lastSend.get();
        if (last != null && opaque.equals(last.getKey())) {
            Object channel = get(sends.channelOfFuture, future);
            if (!addressOfChannel.containsKey(channel)) {
                remoting.addressOf(channel).ifPresent(found -> addressOfChannel.put(channel, addressInRoutes(found)));
            }
            String address = addressOfChannel.get(channel);
            if (address != null) { // or else the client has just given the channel up
                pending.put(opaque, new Send(remoting, opaque, future, address, last.getValue()));
            }
        }
    }

    private void end(Object opaque) {
        Send send = pending.remove(opaque);
        BiConsumer<PendingSend, SendOutcome> listener = ended;
        if (send != null && listener != null) {
            Object reply = call(sends.getResponseCommand, send.future);
            listener.accept(
                    send, reply == null ? SendOutcome.UNANSWERED : SendCodes.outcome(call(members.getCode, reply)));
        }
    }

    private final class Send extends PendingSend {
        final RemotingClient remoting;
        final Integer opaque;
        final Object future;
        private final Optional<SendOrigins.Origin> origin;

        Send(RemotingClient remoting, Integer opaque, Object future, String address, String topic) {
            super(address, topic, nanoClock.getAsLong());
            this.remoting = remoting;
            this.opaque = opaque;
            this.future = future;
            this.origin = origins.take(opaque);
        }

        @Override
        public long timeoutMillis() {
            return call(sends.getTimeoutMillis, future);
        }

        @Override
        public boolean isRepeatable() {
            return origin.filter(SendOrigins.Origin::isRepeatable).isPresent();
        }

        @Override
        public boolean repeat() {
            if (pending.remove(opaque) == null) {
                return false;
            }
            if (origin.filter(known -> known.isAsynchronous).isPresent()) {
                call(sends.requestFail, remoting.client, opaque); // the client retries only without a response
            } else if (remoting.pendingResponses().remove(opaque) != null) {
                // After a failed request the client would close the connection, and so fail keyed sends too.
                String remark = "raftns-agent stopped waiting for " + address + " because of its option resendAfter";
                Object refusal = call(members.createResponseCommand, null, SendCodes.SERVICE_NOT_AVAILABLE, remark);
                call(sends.putResponse, future, refusal);
                call(sends.executeInvokeCallback, future);
                call(sends.release, future);
            }
            return true;
        }
    }
}
