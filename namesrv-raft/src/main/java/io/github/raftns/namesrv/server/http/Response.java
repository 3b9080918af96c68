package io.github.raftns.namesrv.server.http;

import io.github.raftns.rpc.codec.JsonRecords;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Holds the status, headers and body of an HTTP response. Immutable. */
public final class Response {
    static final String JSON_TYPE = "application/json";

    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    private Response(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    /** Returns status 200 with this body, which the caller must not change afterwards. */
    public static Response ok(String type, byte[] body) {
        return new Response(200, Map.of("Content-Type", type), body);
    }

    static Response ok(String type, String text) {
        return ok(type, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns status 200 with a record as JSON. The first call loads the mapper, so only workers may call this. */
    public static Response json(Object body) {
        return ok(JSON_TYPE, JsonRecords.MAPPER.writeValueAsBytes(body));
    }

    static Response error(int status, String message) {
        return ok("text/plain; charset=utf-8", message + "\n").withStatus(status);
    }

    Response withStatus(int other) {
        return new Response(other, headers, body);
    }

    public Response withHeader(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Response(status, more, body);
    }

    /** @param headOnly leaves the body out but still gives its length, as the answer to {@code HEAD} must */
    FullHttpResponse encode(boolean headOnly) {
        FullHttpResponse encoded = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(status),
                headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        headers.forEach(encoded.headers()::set);
        encoded.headers()
                .setInt("Content-Length", body.length)
                .set("Cache-Control", "no-store")
                .set("X-Content-Type-Options", "nosniff");
        return encoded;
    }
}
