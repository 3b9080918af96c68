package io.github.raftns.namesrv.server.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Holds the status, headers and body of an HTTP response. Immutable. */
public final class Response {
    private static final JsonFactory JSON = new JsonFactory();

    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    @FunctionalInterface
    public interface Fields {
        void write(JsonGenerator json);
    }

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

    /** Returns status 200 with one JSON object. */
    public static Response json(Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        }
        return ok("application/json", bytes.toByteArray());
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
