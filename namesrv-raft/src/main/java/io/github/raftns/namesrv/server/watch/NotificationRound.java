package io.github.raftns.namesrv.server.watch;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.TopicChange;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes the messages of one round of notifications, all from the same route view. Equal ones are encoded once:
 * watchers of the same topics, which is most of them after a change, share the bytes. Used by the thread of the
 * {@link WatchManager}.
 */
final class NotificationRound {
    /** The messages of a round are in memory together, so it ends when they have this many bytes. */
    private static final long BYTES_MAX = 4 << 20;

    private final RouteView view;
    private final Map<TopicName, TopicChange> changes = new HashMap<>();
    private final Map<MessageKey, OutgoingRequest> requests = new HashMap<>();
    private long bytes;

    private record MessageKey(long watch, Watch.Message message) {}

    NotificationRound(RouteView view) {
        this.view = view;
    }

    OutgoingRequest request(long watch, Watch.Message message) {
        OutgoingRequest request = requests.computeIfAbsent(new MessageKey(watch, message), this::encode);
        bytes += request.body().length();
        return request;
    }

    boolean isFull() {
        return bytes >= BYTES_MAX;
    }

    private OutgoingRequest encode(MessageKey key) {
        RoutesChanged.Builder changed = RoutesChanged.newBuilder()
                .setWatch(key.watch())
                .setIndex(key.message().index())
                .setReset(key.message().reset())
                .setMore(key.message().more());
        key.message().topics().forEach(topic -> changed.addChanges(changes.computeIfAbsent(topic, this::change)));
        OutgoingRequest request = request(changed.build());
        return key.message().oneway() ? request.asOneway() : request;
    }

    private TopicChange change(TopicName topic) {
        return TopicChange.newBuilder()
                .setTopic(topic.value())
                .setTag(view.routeTag(topic))
                .build();
    }

    /** Returns the message that tells a watcher that this node has ended its watch. */
    static OutgoingRequest ending(long watch) {
        return request(RoutesChanged.newBuilder().setWatch(watch).setEnded(true).build());
    }

    private static OutgoingRequest request(RoutesChanged changed) {
        return OutgoingRequest.of(
                RequestCode.ROUTES_CHANGED, new TreeMap<>(), EncodedBody.owning(changed.toByteArray()));
    }
}
