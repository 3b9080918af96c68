package io.github.raftns.namesrv.watch;

import io.github.raftns.namesrv.view.RouteView;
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
 * The messages of one round, all of one view. Equal ones are encoded once: watchers of the same topics, which is most
 * of them after a change, share the bytes. Used by the thread of the {@link WatchManager}.
 */
final class NotificationRound {
    private final RouteView view;
    private final Map<TopicName, TopicChange> changes = new HashMap<>();
    private final Map<Letter, OutgoingRequest> letters = new HashMap<>();

    private record Letter(long watch, Watch.Message message) {}

    NotificationRound(RouteView view) {
        this.view = view;
    }

    OutgoingRequest request(long watch, Watch.Message message) {
        return letters.computeIfAbsent(new Letter(watch, message), this::encode);
    }

    private OutgoingRequest encode(Letter letter) {
        RoutesChanged.Builder said = RoutesChanged.newBuilder()
                .setWatch(letter.watch())
                .setIndex(letter.message().index())
                .setReset(letter.message().reset())
                .setMore(letter.message().more());
        letter.message().topics().forEach(topic -> said.addChanges(changes.computeIfAbsent(topic, this::change)));
        OutgoingRequest request = request(said.build());
        return letter.message().oneway() ? request.asOneway() : request;
    }

    private TopicChange change(TopicName topic) {
        return TopicChange.newBuilder()
                .setTopic(topic.value())
                .setTag(view.routeTag(topic))
                .build();
    }

    /** Says that this node tells nothing more. */
    static OutgoingRequest ending(long watch) {
        return request(RoutesChanged.newBuilder().setWatch(watch).setEnded(true).build());
    }

    private static OutgoingRequest request(RoutesChanged said) {
        return OutgoingRequest.of(RequestCode.ROUTES_CHANGED, new TreeMap<>(), EncodedBody.owning(said.toByteArray()));
    }
}
