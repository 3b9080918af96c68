package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.server.watch.WatchManager;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.WatchEnd;
import io.github.raftns.rpc.wire.WatchRequest;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decodes the native requests {@code WATCH} (code 29030) and {@code END_WATCH} (29031) and passes them to the {@link
 * WatchManager}, which pushes route changes to the client. Called on event loops.
 */
final class WatchHandler {
    private final WatchManager watches;
    private final AdmissionControl admission;

    WatchHandler(WatchManager watches, AdmissionControl admission) {
        this.watches = watches;
        this.admission = admission;
    }

    void begin(RequestContext context, NativeRequest request) throws InvalidProtocolBufferException {
        if (context.addresses() == AddressView.OUTER && watches.isHalfFull()) {
            admission.shedRead();
            context.reply(FrameworkReplies.busy());
            return;
        }
        WatchRequest asked = WatchRequest.parseFrom(request.body().buffer());
        Set<TopicName> topics = new LinkedHashSet<>();
        try {
            asked.getTopicsList().forEach(topic -> topics.add(new TopicName(topic)));
        } catch (IllegalArgumentException noTopic) {
            context.reply(Response.error(ResponseCode.SYSTEM_ERROR, noTopic.getMessage()));
            return;
        }
        // The watch thread takes requests in order, so this permit limits how many outer ones can delay the main port.
        Optional<Permit> permit =
                context.addresses() == AddressView.OUTER ? admission.waitingRead(0) : Optional.of(() -> {});
        if (permit.isEmpty()) {
            context.reply(FrameworkReplies.busy());
            return;
        }
        context.releaseView();
        watches.watch(
                context.peer(),
                asked.getWatch(),
                topics.isEmpty() ? null : topics,
                asked.getAfterIndex(),
                context.header().retainedBytes() + request.retainedBytes(),
                reply -> {
                    permit.get().close();
                    context.reply(reply);
                });
    }

    void end(RequestContext context, Permit permit, NativeRequest request) throws InvalidProtocolBufferException {
        WatchEnd asked = WatchEnd.parseFrom(request.body().buffer());
        context.releaseView();
        watches.end(context.peer(), asked.getWatch(), reply -> {
            permit.close();
            context.reply(reply);
        });
    }
}
