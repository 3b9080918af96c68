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
    private final ByteArrayOutputStream between = new ByteArrayOutputStream();
    private int routeBytes;

    /** Of all routes so far. */
    int routeBytes() {
        return routeBytes;
    }

    void add(int code, String tag) {
        byte[] answer =
                TopicAnswer.newBuilder().setCode(code).setTag(tag).build().toByteArray();
        begin(TopicAnswers.ANSWERS_FIELD_NUMBER, answer.length);
        between.writeBytes(answer);
    }

    void add(String tag, EncodedBody route) {
        byte[] answer = TopicAnswer.newBuilder().setTag(tag).build().toByteArray();
        int routeHead = 1 + numberBytes(route.length());
        begin(TopicAnswers.ANSWERS_FIELD_NUMBER, answer.length + routeHead + route.length());
        between.writeBytes(answer);
        begin(TopicAnswer.ROUTE_FIELD_NUMBER, route.length());
        cut();
        parts.add(route);
        routeBytes += route.length();
    }

    EncodedBody joined() {
        cut();
        return EncodedBody.joined(parts);
    }

    private void cut() {
        if (between.size() > 0) {
            parts.add(EncodedBody.owning(between.toByteArray()));
            between.reset();
        }
    }

    private void begin(int field, int length) {
        between.write((field << 3) | DELIMITED);
        int left = length;
        while (left > 0x7F) {
            between.write((left & 0x7F) | 0x80);
            left >>>= 7;
        }
        between.write(left);
    }

    private static int numberBytes(int number) {
        int bytes = 1;
        for (int left = number >>> 7; left > 0; left >>>= 7) {
            bytes++;
        }
        return bytes;
    }
}
