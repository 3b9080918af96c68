package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Reply;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes requests to a Netty channel of the client. {@code invokeSync} would close it at the first timeout, and {@code
 * invokeAsync} shares permits and callback threads with the application's sends, which a hung broker uses up.
 */
final class RemotingConnection implements Connection {
    /** As long as the client's own lookups wait. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * After so many unanswered requests in a row the connection to a NameServer is closed, since a new one may get past
     * a lost NAT entry, or reach another server behind a load balancer. Closing sooner would fail lookups that are only
     * slow. A connection that carries messages stays open, because the client would repeat the sends that wait on it.
     */
    private static final int UNANSWERED_MAX = 2;

    private static final int GET_KV_CONFIG = 101;
    private static final int GET_ROUTEINFO_BY_TOPIC = 105;

    private final ClientMembers members;
    private final RemotingClient client;
    private final String address;
    private final Object channel;
    private final AtomicInteger unanswered = new AtomicInteger();

    RemotingConnection(ClientMembers members, RemotingClient client, String address, Object channel) {
        this.members = members;
        this.client = client;
        this.address = address;
        this.channel = channel;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public boolean isOpen() {
        return call(members.isActive, channel);
    }

    @Override
    public boolean carriesMessages() {
        return client.isAlsoBroker(address);
    }

    @SuppressWarnings("ReferenceEquality") // a channel is one connection
    boolean uses(Object otherChannel) {
        return channel == otherChannel;
    }

    @Override
    public Optional<Reply> getKv(String namespace, String key, Map<String, String> extFields) {
        return exchange(kvCommand(namespace, key, extFields));
    }

    @Override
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

    @Override
    public Optional<Reply> askBroker(int code, byte[] body) {
        return awaitReply(signedCommand(code, null, body));
    }

    @Override
    public Optional<Reply> lookUp(String topic) {
        Object header = Reflection.create(members.newRouteHeader);
        call(members.setTopic, header, topic);
        return exchange(command(GET_ROUTEINFO_BY_TOPIC, header, null));
    }

    @Override
    public Optional<Reply> request(int code, byte[] body) {
        return exchange(command(code, null, body));
    }

    @Override
    public void sendOneway(int code, byte[] body) {
        sendOneway(command(code, null, body));
    }

    private void sendOneway(Object request) {
        call(members.markOnewayRPC, request);
        call(members.writeAndFlush, channel, request);
    }

    private Object command(int code, Object header, byte[] body) {
        Object request = signedCommand(code, header, body);
        // Nodes leave the extensions out of a signature.
        client.extensions.forEach((name, value) -> call(members.addExtField, request, name, value));
        return request;
    }

    private Object signedCommand(int code, Object header, byte[] body) {
        Object request = call(members.createRequestCommand, null, code, header);
        call(members.setBody, request, (Object) body);
        client.sign(address, request);
        return request;
    }

    private Optional<Reply> awaitReply(Object request) {
        Integer opaque = call(members.getOpaque, request);
        Object future = Reflection.create(members.newResponseFuture, channel, opaque, TIMEOUT.toMillis(), null, null);
        client.pendingResponses().put(opaque, future);
        try {
            call(members.writeAndFlush, channel, request);
            return Optional.ofNullable(call(members.waitResponse, future, TIMEOUT.toMillis()))
                    .map(this::read);
        } finally {
            client.pendingResponses().remove(opaque);
        }
    }

    private Optional<Reply> exchange(Object request) {
        Optional<Reply> reply = awaitReply(request);
        if (reply.isPresent()) {
            unanswered.set(0);
        } else if (unanswered.incrementAndGet() >= UNANSWERED_MAX && !carriesMessages()) {
            call(members.close, channel);
        }
        return reply;
    }

    private Reply read(Object reply) {
        return new Reply(
                call(members.getCode, reply), call(members.getRemark, reply), call(members.getExtFields, reply));
    }
}
