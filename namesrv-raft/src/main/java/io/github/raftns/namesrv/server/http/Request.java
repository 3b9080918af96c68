package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.rpc.model.Printable;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Gives a handler one complete HTTP request. Immutable. */
public final class Request {
    private final String path;
    private final String query;
    private final HttpHeaders headers;
    private final byte[] body;
    private final HttpSecurity.Client peer;
    private final AccessDecision access;
    private final Executor executor;

    Request(
            String path,
            String query,
            HttpHeaders headers,
            byte[] body,
            HttpSecurity.Client peer,
            AccessDecision access,
            Executor executor) {
        this.path = path;
        this.query = query;
        this.headers = headers;
        this.body = body;
        this.peer = peer;
        this.access = access;
        this.executor = executor;
    }

    public String path() {
        return path;
    }

    /** Returns the thread of the request's route, for the work that follows an asynchronous call. */
    public Executor executor() {
        return executor;
    }

    /** Returns a parameter of the query, or the empty string if it is missing. */
    public String text(String name) {
        return parameter(name).orElse("");
    }

    /** Returns whether the query has this parameter, with any value but {@code false}, or with none. */
    public boolean flag(String name) {
        return parameter(name).filter(value -> !value.equals("false")).isPresent();
    }

    private Optional<String> parameter(String name) {
        try {
            return new QueryStringDecoder(query, StandardCharsets.UTF_8, false, 64, true)
                    .parameters().getOrDefault(name, List.of()).stream().findFirst();
        } catch (IllegalArgumentException malformed) {
            throw RequestFailed.badRequest("the query is not percent-encoded correctly; write a percent sign as %25");
        }
    }

    /**
     * Returns a parameter of the query that is a positive number.
     *
     * @throws RequestFailed if it is no number from 1 to {@code most}
     */
    public int number(String name, int most, int ifMissing) {
        String text = text(name);
        if (text.isEmpty()) {
            return ifMissing;
        }
        int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > most) {
            throw RequestFailed.badRequest(
                    name + " must be a number from 1 to " + most + ", not \"" + Printable.excerpt(text) + "\"");
        }
        return number;
    }

    HttpHeaders headers() {
        return headers;
    }

    ByteBuffer body() {
        return ByteBuffer.wrap(body).asReadOnlyBuffer();
    }

    HttpSecurity.Client peer() {
        return peer;
    }

    /** Returns whether the response may name other callers. */
    public boolean showsCallers() {
        return access.showsCallers();
    }

    AccessDecision access() {
        return access;
    }
}
