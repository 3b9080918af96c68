package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.github.raftns.namesrv.broker.provisional.ProvisionalRoutes;
import io.github.raftns.namesrv.broker.registration.SkippedTopics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.request.health.IsolationMonitor;
import io.github.raftns.namesrv.state.inspect.ClientSearch;
import io.github.raftns.namesrv.state.inspect.ConflictingBrokers;
import io.github.raftns.namesrv.state.inspect.EventSearch;
import io.github.raftns.namesrv.state.inspect.FailedLookupSearch;
import io.github.raftns.namesrv.state.inspect.RefusedReports;
import io.github.raftns.namesrv.state.inspect.Requesters;
import io.github.raftns.namesrv.state.inspect.TopicExplainer;
import io.github.raftns.namesrv.state.inspect.TopicFacts;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.ClientQuery;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.FailedLookupQuery;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Handles {@code EXPLAIN_TOPIC}, {@code LIST_EVENTS}, {@code LIST_CLIENTS} and {@code LIST_FAILED_LOOKUPS} from this
 * node's own state. Called on event loops; the replies are built on a worker, because they read the store, all
 * connections or all topics.
 */
final class InspectionHandler {
    private final Supplier<EventHistory> events;
    private final RefusedReports refusedReports;
    private final Supplier<List<ConflictingBrokers>> nameConflicts;
    private final Supplier<List<FailoverStatus>> failoverGroups;
    private final SkippedTopics skippedTopics;
    private final LeadershipWatch leadership;
    private final IsolationMonitor isolation;
    private final ConnectedClients clients;
    private final FailedLookups failedLookups;
    private final Optional<ProvisionalRoutes> provisional;
    private final WorkerReplies workerReplies;

    InspectionHandler(
            Supplier<EventHistory> events,
            RefusedReports refusedReports,
            Supplier<List<ConflictingBrokers>> nameConflicts,
            Supplier<List<FailoverStatus>> failoverGroups,
            SkippedTopics skippedTopics,
            LeadershipWatch leadership,
            IsolationMonitor isolation,
            ConnectedClients clients,
            FailedLookups failedLookups,
            Optional<ProvisionalRoutes> provisional,
            WorkerReplies workerReplies) {
        this.provisional = provisional;
        this.events = events;
        this.refusedReports = refusedReports;
        this.nameConflicts = nameConflicts;
        this.failoverGroups = failoverGroups;
        this.skippedTopics = skippedTopics;
        this.leadership = leadership;
        this.isolation = isolation;
        this.clients = clients;
        this.failedLookups = failedLookups;
        this.workerReplies = workerReplies;
    }

    void explain(RequestContext context, Permit permit, NativeRequest request) throws InvalidProtocolBufferException {
        ExplainRequest asked = ExplainRequest.parseFrom(request.body().buffer());
        TopicName topic = NativeFields.read(asked.getTopic(), TopicName::new);
        String zone = asked.getZone().isBlank() ? null : asked.getZone();
        answer(context, permit, history -> {
            Optional<RouteView> copy = provisional
                    .filter(ProvisionalRoutes::isInUse)
                    .map(routes -> routes.viewThat(view -> view.hasRoute(topic)));
            TopicFacts facts = new TopicFacts(
                    copy.orElse(context.view()),
                    history,
                    topic,
                    zone,
                    refusedReports,
                    nameConflicts.get(),
                    skippedTopics::of,
                    failoverGroups.get());
            TopicExplanation explanation = (copy.isPresent()
                            ? TopicExplainer.explainProvisional(facts, context.view())
                            : explainCommitted(facts))
                    .setFromLeader(leadership.current().isLeader())
                    .build();
            return context.access().showsCallers() ? explanation : new Requesters(context.view()).hideIn(explanation);
        });
    }

    private TopicExplanation.Builder explainCommitted(TopicFacts facts) {
        return leadership.current().hasLeader() && !isolation.isLeaderSilent()
                ? TopicExplainer.explain(facts)
                : TopicExplainer.explainWithoutLeader(facts);
    }

    void listEvents(RequestContext context, Permit permit, NativeRequest request)
            throws InvalidProtocolBufferException {
        EventSearch search =
                NativeFields.read(EventQuery.parseFrom(request.body().buffer()), EventSearch::new);
        answer(context, permit, history -> {
            EventPage page = search.page(context.view(), history);
            return context.access().showsCallers() ? page : new Requesters(context.view()).hideIn(page);
        });
    }

    void listClients(RequestContext context, Permit permit, NativeRequest request)
            throws InvalidProtocolBufferException {
        ClientSearch search = new ClientSearch(
                ClientQuery.parseFrom(request.body().buffer()), context.access().showsCallers());
        workerReplies.answer(
                context,
                permit,
                () -> EncodedBody.owning(
                        search.list(clients.profiles(), context.view()).toByteArray()));
    }

    void listFailedLookups(RequestContext context, Permit permit, NativeRequest request)
            throws InvalidProtocolBufferException {
        FailedLookupSearch search = new FailedLookupSearch(
                FailedLookupQuery.parseFrom(request.body().buffer()),
                context.access().showsCallers());
        workerReplies.answer(context, permit, () -> {
            RouteView served = provisional.map(ProvisionalRoutes::view).orElseGet(context::view);
            return EncodedBody.owning(search.list(failedLookups.list(), served).toByteArray());
        });
    }

    private void answer(RequestContext context, Permit permit, Function<EventHistory, MessageLite> work) {
        workerReplies.answer(context, permit, () -> {
            try (EventHistory history = events.get()) {
                return EncodedBody.owning(work.apply(history).toByteArray());
            }
        });
    }
}
