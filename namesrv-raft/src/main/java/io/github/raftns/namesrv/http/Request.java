package io.github.raftns.namesrv.http;

import io.github.raftns.rpc.model.Printable;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executor;

/** Gives a handler one complete HTTP request. Immutable. */
public final class Request {
    private final String query;
    private final HttpHeaders headers;
    private final byte[] body;
    private final InetAddress peer;
    private final Executor executor;

    Request(String query, HttpHeaders headers, byte[] body, InetAddress peer, Executor executor) {
        this.query = query;
        this.headers = headers;
        this.body = body;
        this.peer = peer;
        this.executor = executor;
    }

    /** Returns the thread of the request's route, for the work that follows an asynchronous call. */
    public Executor executor() {
        return executor;
    }

    /** Returns a parameter of the query, or the empty string if it is missing. */
    public String text(String name) {
        try {
            return new QueryStringDecoder(query, StandardCharsets.UTF_8, false, 64, true)
                    .parameters()
                    .getOrDefault(name, List.of(""))
                    .get(0);
        } catch (IllegalArgumentException malformed) {
            throw RequestFailed.badRequest("the query is not percent-encoded correctly; write a percent sign as %25");
        }
    }

    /**
     * Returns a parameter of the query that is a whole number.
     *
     * @throws RequestFailed if it is no number from {@code least} to {@code most}
     */
    public long number(String name, long least, long most, long ifMissing) {
        String text = text(name);
        if (text.isEmpty()) {
            return ifMissing;
        }
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw RequestFailed.badRequest(name + " must be a whole number from " + least + " to " + most + ", not \""
                    + Printable.excerpt(text) + "\"");
        }
        return Long.parseLong(text);
    }

    HttpHeaders headers() {
        return headers;
    }

    ByteBuffer body() {
        return ByteBuffer.wrap(body).asReadOnlyBuffer();
    }

    InetAddress peer() {
        return peer;
    }
}
