package io.github.raftns.lab.traffic;

import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.EncodedBody;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the body of a route that a NameServer has sent. */
public final class RouteText {

    private RouteText() {}

    public static TopicRoute parse(String body) {
        try {
            return RouteBody.decode(EncodedBody.owning(body.getBytes(StandardCharsets.UTF_8)));
        } catch (BodyException unreadable) {
            throw new IllegalStateException("this is no route: " + body, unreadable);
        }
    }

    /** Returns the broker names that have the write permission, in the order of the route. */
    public static List<String> writableNames(String body) {
        return parse(body).queues().stream()
                .filter(queues -> queues.permission().isWritable())
                .map(queues -> queues.broker().value())
                .toList();
    }
}
