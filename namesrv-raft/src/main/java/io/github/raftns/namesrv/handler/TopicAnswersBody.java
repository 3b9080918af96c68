package io.github.raftns.namesrv.handler;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.TopicAnswer;
import io.github.raftns.rpc.wire.TopicAnswers;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * {@link TopicAnswers}, written around the bytes of routes that the view keeps: protobuf's own writer would copy each
 * of them twice. For one thread.
 */
final class TopicAnswersBody {
    /** Wire type of what begins with its length. */
    private static final int DELIMITED = 2;

    private final List<EncodedBody> parts = new ArrayList<>();
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private int routeBytes;

    /** Of all routes so far. */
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
