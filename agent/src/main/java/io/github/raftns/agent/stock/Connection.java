package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the agent's requests on one of the application's connections, so they have its TLS and its key.
 * A request waits up to {@link #TIMEOUT}, and returns nothing if there is no reply by then.
 *
 * <p>It writes to the channel itself. {@code invokeSync} would close the connection at the first timeout, and {@code
 * invokeAsync} shares permits and callback threads with the application's sends, which a hung broker uses up.
 */
public final class Connection {
    /** As long as the client's own lookups wait. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * After so many unanswered requests in a row the connection to a NameServer is closed, since a new one may get past
     * a lost NAT entry, or reach another server behind a load balancer. Closing sooner would fail lookups that are only
     * slow.
     */
    private static final int UNANSWERED_MAX = 2;

    private static final int HEART_BEAT = 34;
    private static final int CHECK_CLIENT_CONFIG = 46;
    private static final int GET_KV_CONFIG = 101;
    private static final int GET_ROUTEINFO_BY_TOPIC = 105;

    private final ClientMembers members;
    private final RemotingClient client;
    private final String address;
    private final Object channel;
    private final AtomicInteger unanswered = new AtomicInteger();

    Connection(ClientMembers members, RemotingClient client, String address, Object channel) {
        this.members = members;
        this.client = client;
        this.address = address;
        this.channel = channel;
    }

    public String address() {
        return address;
    }

    public boolean isOpen() {
        return call(members.isActive, channel);
    }

    boolean uses(Object otherChannel) {
        return channel == otherChannel;
    }

    /** @param extFields are added after the request has been signed */
    public Optional<Reply> getKv(String namespace, String key, Map<String, String> extFields) {
        return exchange(kvCommand(namespace, key, extFields));
    }

    /** Sends what {@link #getKv} sends, and asks for no reply. */
    public void getKvOneway(String namespace, String key, Map<String, String> extFields) {
        sendOneway(kvCommand(namespace, key, extFields));
    }

    private Object kvCommand(String namespace, String key, Map<String, String> extFields) {
        Object header = Reflection.create(members.newKvHeader);
        call(members.setNamespace, header, namespace);
        call(members.setKey, header, key);
        Object request = command(GET_KV_CONFIG, header, null);
        // The binary header costs a node less than JSON, both to read and to write.
        call(members.setSerializeTypeCurrentRPC, request, members.binaryHeader);
        extFields.forEach((name, value) -> call(members.addExtField, request, name, value));
        return request;
    }

    /**
     * Returns whether a broker answers a request that touches no store. It never closes the connection, because keyed
     * sends and consumers use it too.
     */
    public boolean probeBroker() {
        return awaitResponse(signedCommand(CHECK_CLIENT_CONFIG, null, "{}".getBytes(StandardCharsets.UTF_8))) != null;
    }

    /** Returns whether the broker has accepted the heartbeat. Like a probe, it never closes the connection. */
    boolean sendHeartbeat(String clientId, Set<String> producerGroups) {
        byte[] body = members.heartbeats.body(clientId, producerGroups);
        Object response = awaitResponse(signedCommand(HEART_BEAT, null, body));
        return response != null && Reflection.<Integer>call(members.getCode, response) == Reply.SUCCESS;
    }

    public Optional<Reply> lookUp(String topic) {
        Object header = Reflection.create(members.newRouteHeader);
        call(members.setTopic, header, topic);
        return exchange(command(GET_ROUTEINFO_BY_TOPIC, header, null));
    }

    public Optional<Reply> request(int code, byte[] body) {
        return exchange(command(code, null, body));
    }

    public void sendOneway(int code, byte[] body) {
        sendOneway(command(code, null, body));
    }

    private void sendOneway(Object request) {
        call(members.markOnewayRPC, request);
        call(members.writeAndFlush, channel, request);
    }

    private Object command(int code, Object header, byte[] body) {
        Object request = signedCommand(code, header, body);
        client.addExtensions(request);
        return request;
    }

    private Object signedCommand(int code, Object header, byte[] body) {
        Object request = call(members.createRequestCommand, null, code, header);
        call(members.setBody, request, (Object) body);
        client.sign(address, request);
        return request;
    }

    /** Returns null after the timeout. */
    private Object awaitResponse(Object request) {
        Integer opaque = call(members.getOpaque, request);
        Object future = Reflection.create(members.newResponseFuture, channel, opaque, TIMEOUT.toMillis(), null, null);
        client.pendingResponses().put(opaque, future);
        try {
            call(members.writeAndFlush, channel, request);
            return call(members.waitResponse, future, TIMEOUT.toMillis());
        } finally {
            client.pendingResponses().remove(opaque);
        }
    }

    private Optional<Reply> exchange(Object request) {
        Object response = awaitResponse(request);
        if (response == null) {
            if (unanswered.incrementAndGet() >= UNANSWERED_MAX) {
                call(members.close, channel);
            }
            return Optional.empty();
        }
        unanswered.set(0);
        return Optional.of(new Reply(
                call(members.getCode, response),
                call(members.getRemark, response),
                call(members.getExtFields, response)));
    }
}
