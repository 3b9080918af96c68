package io.github.raftns.namesrv.server.handler;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.TopicAnswer;
import io.github.raftns.rpc.wire.TopicAnswers;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a {@link TopicAnswers} message around the route bytes that the view has cached. Protobuf's own writer would
 * copy each route twice. Not thread-safe.
 */
final class TopicAnswersBody {
    /** Protobuf's wire type for length-delimited fields. */
    private static final int DELIMITED = 2;

    private final List<EncodedBody> parts = new ArrayList<>();
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private int routeBytes;

    /** Returns the total size of the routes added so far. */
    int routeBytes() {
        return routeBytes;
    }

    void add(int code, String tag) {
        byte[] answer =
                TopicAnswer.newBuilder().setCode(code).setTag(tag).build().toByteArray();
        writeFieldHeader(TopicAnswers.ANSWERS_FIELD_NUMBER, answer.length);
        buffer.writeBytes(answer);
    }

    void add(String tag, EncodedBody route) {
        byte[] answer = TopicAnswer.newBuilder().setTag(tag).build().toByteArray();
        int routeHead = 1 + varintSize(route.length());
        writeFieldHeader(TopicAnswers.ANSWERS_FIELD_NUMBER, answer.length + routeHead + route.length());
        buffer.writeBytes(answer);
        writeFieldHeader(TopicAnswer.ROUTE_FIELD_NUMBER, route.length());
        flush();
        parts.add(route);
        routeBytes += route.length();
    }

    EncodedBody joined() {
        flush();
        return EncodedBody.joined(parts);
    }

    private void flush() {
        if (buffer.size() > 0) {
            parts.add(EncodedBody.owning(buffer.toByteArray()));
            buffer.reset();
        }
    }

    private void writeFieldHeader(int field, int length) {
        buffer.write((field << 3) | DELIMITED);
        int left = length;
        while (left > 0x7F) {
            buffer.write((left & 0x7F) | 0x80);
            left >>>= 7;
        }
        buffer.write(left);
    }

    private static int varintSize(int number) {
        int bytes = 1;
        for (int left = number >>> 7; left > 0; left >>>= 7) {
            bytes++;
        }
        return bytes;
    }
}
