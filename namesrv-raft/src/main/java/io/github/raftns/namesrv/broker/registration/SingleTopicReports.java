package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import java.util.Optional;

/**
 * Distinguishes a broker's own {@code REGISTER_TOPIC_IN_NAMESRV} (code 217), which it sends with
 * {@code enableSingleTopicRegister}, from an operator's. A broker's request counts as one of its topic reports.
 */
public final class SingleTopicReports {
    private final BrokerRequestQueues queues;

    public SingleTopicReports(BrokerRequestQueues queues) {
        this.queues = queues;
    }

    /**
     * Records the request if it is for one stock broker that has registered on its connection, and returns whether it is.
     * Call it on the event loop.
     */
    public boolean record(RequestContext context, RegisterTopicRequest request) {
        BrokerConnection connection = BrokerConnection.find(context.peer());
        if (connection == null
                || context.header().extended()
                || request.queues().size() != 1) {
            return false;
        }
        Optional<BrokerSender> sender =
                connection.registeredAs(request.queues().get(0).broker());
        sender.ifPresent(broker -> {
            TopicReconciler reconciler = TopicReconciler.of(context, broker);
            long number = reconciler.nextNumber();
            if (!queues.isFull(broker)) {
                queues.afterEarlierRequests(
                        broker, context.peer(), () -> reconciler.recordSingleTopic(number, request.topic()));
            }
        });
        return sender.isPresent();
    }
}
