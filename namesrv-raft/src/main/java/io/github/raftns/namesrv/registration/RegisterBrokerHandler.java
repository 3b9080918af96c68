package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.admission.GrowingPermit;
import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.DropTopics;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.EntrySplitter;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.handler.HandlerDependencies;
import io.github.raftns.namesrv.metrics.RegistrationResult;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.Configuration;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.Marker;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.time.BulkWork;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * 103.
 *
 * <pre>
 * event loop   known to add nothing, by its fingerprint ----> heard, answered            RENEWAL_RECOGNISED
 *     |        no permit ----------------------------------> SYSTEM_BUSY                 FAILED
 *     |        large, and its broker new ------------------> offered first ({@link RegistrationOffers})
 *     v
 * worker       no memory for its table now ----------------> SYSTEM_BUSY                 FAILED
 *     |        not readable -------------------------------> SYSTEM_ERROR                REFUSED
 *     |        no difference here: remembered -------------> heard, answered             RENEWAL_PARSED
 *     |        only its data version moves, again ---------> heard, answered             RENEWAL_PARSED
 *     |        proven whole, the state has more topics ----> dropped, heard, answered    RENEWAL_PARSED
 *     v
 * leader       applied, and shown here too ----------------> heard, answered             CHANGED
 *              refused, or no word in time ----------------> as {@link OutcomeReply}     REFUSED, FAILED
 * </pre>
 *
 * <p>A large repeat is recognised by its beginning, and the rest of it is never read (decision 61).
 *
 * <p>Of a large table that the state has whole but for a few topics, only those are read ({@link TopicTableReader}).
 *
 * <p>A doubtful one ({@link LeaseRenewals}) is no renewal by this node's own state: it goes to the leader like a change,
 * body and all, so that a registration that has gone is made anew at once (design D8). One that comes while a goodbye
 * of its broker is under way here waits for that to be decided (L5).
 *
 * <p>One of a native broker that names its epoch is an update: a part of the table, which is judged against that
 * registration alone and never makes another.
 *
 * <p>Success is answered only for a registration that this node shows, and the connection remembers its epoch then.
 */
public final class RegisterBrokerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RegisterBrokerHandler.class);

    /** Of names in one entry. */
    private static final int DROP_BYTES = 256 << 10;

    private final HandlerDependencies handlerContext;
    private final LeaseRenewals renewals;
    private final StaleRequestGuard staleRequests;
    private final FingerprintCache known;
    private final DataVersionTracker moves;
    private final TopicTableReader tables;
    private final RegistrationOffers offers;
    private final BrokerWriteQueue writeQueue;

    public RegisterBrokerHandler(HandlerDependencies handlerContext, HandlerLimits limits, LeaseRenewals renewals) {
        this.handlerContext = handlerContext;
        this.renewals = renewals;
        this.staleRequests = new StaleRequestGuard(handlerContext);
        this.known = new FingerprintCache(limits.cachedFingerprints());
        this.moves = new DataVersionTracker(DataVersionTracker.CONTENTS_MAX);
        this.tables = new TopicTableReader(handlerContext.decoder());
        this.offers = new RegistrationOffers(handlerContext, limits.offeredBytes());
        this.writeQueue = new BrokerWriteQueue(handlerContext);
    }

    /** On the event loop of the call's peer, while the request's body is valid. */
    public void handle(RequestContext context, RegisterBrokerRequest request) {
        RegistrationFingerprint fingerprint =
                RegistrationFingerprint.of(request, context.header().version());
        boolean repeated = context.namedEpoch() == null // else it is a part, and proves nothing by what it lacks
                && dropsTopics(context.view())
                && context.view().member(request.broker().key()) != null // or any name would cost memory
                && context.connection().recordAndCheckRepeat(request.broker(), fingerprint);
        boolean doubtful = isDoubtful(context, request.broker());
        boolean renews = !doubtful && isKnown(context.view(), request.broker().key(), fingerprint);
        Optional<Base> proven = renews && repeated ? proven(context.view(), request, fingerprint) : Optional.empty();
        if (renews && proven.isEmpty()) {
            recognised(context, request);
            return;
        }
        RegistrationHash hash = offers.hash(request.body(), fingerprint);
        int bytes = request.body().remaining();
        boolean offered = offers.shouldOffer(context, request.broker().key(), hash);
        Optional<GrowingPermit> permit = offered
                ? handlerContext.admission().waitingRegistration(bytes)
                : handlerContext.admission().registration(bytes, isRegistered(context.view(), request.broker()));
        if (permit.isEmpty() && renews) {
            recognised(context, request); // what it proves can wait
            return;
        }
        boolean here = permit.isPresent();
        if (!here && offered) {
            permit = handlerContext
                    .admission()
                    .registration(0, false); // a place: its broker may have told the leader as well
        }
        if (permit.isEmpty()) {
            fail(context, OutcomeReply.overloaded());
            return;
        }
        context.releaseView();
        // the view of the receive buffer ends with this turn
        ByteBuffer body = here
                ? ByteBuffer.allocate(bytes).put(request.body().duplicate()).flip()
                : null;
        PendingRegistration pending =
                new PendingRegistration(context, request, body, fingerprint, doubtful, proven, permit.get(), hash);
        context.connection().registrationStarted(request.broker());
        staleRequests.check(context, () -> beginAfterGoodbyes(pending), () -> {
            pending.permit().close();
            context.connection().registrationFinished(request.broker());
            fail(context, StaleRequestGuard.staleReply(context));
        });
    }

    /**
     * Answers a stock broker's renewal that {@link #handle} would recognise. Any other leaves no trace, not even as a sign
     * of life, which would take the doubt from it. On the event loop of the call's peer.
     *
     * @return whether it was answered
     */
    public boolean renewByBeginning(Call call, RegisterBrokerRequest request, int missingBytes) {
        RouteView view = handlerContext.views().view();
        BrokerIdentity broker = request.broker();
        BrokerConnection connection = BrokerConnection.find(call.peer());
        if (connection == null
                || !isRegistered(view, broker)
                || renewals.needsConfirmation(connection, view.member(broker.key()))) {
            return false;
        }
        Optional<RegistrationFingerprint> repeat = RegistrationFingerprint.ofBeginning(
                        request, call.header().version(), missingBytes)
                .filter(fingerprint -> isKnown(view, broker.key(), fingerprint))
                .filter(fingerprint ->
                        !dropsTopics(view) || proven(view, request, fingerprint).isEmpty());
        if (repeat.isEmpty()) {
            return false;
        }
        if (dropsTopics(view)) {
            connection.recordAndCheckRepeat(broker, repeat.get()); // it stands between the one before and the next
        }
        recognised(new RequestContext(call, handlerContext, view), request);
        return true;
    }

    /** On the event loop of the call's peer. */
    private void beginAfterGoodbyes(PendingRegistration pending) {
        boolean waits = renewals.unregisters()
                .deferIfAny(
                        BrokerSender.of(pending.request().broker()),
                        () -> pending.context().peer().execute(() -> begin(pending)));
        if (!waits) {
            begin(pending);
        }
    }

    /**
     * Also a sign of life of the registration that is renewed, or changed: noted here, as its answer may be long in
     * coming.
     */
    private boolean isDoubtful(RequestContext context, BrokerIdentity broker) {
        if (!isRegistered(context.view(), broker)) {
            return context.namedEpoch() != null || renewals.allNeedConfirmation();
        }
        MemberRecord member = context.view().member(broker.key());
        if (!context.matchesEpochOf(member)) {
            return true;
        }
        boolean doubtful = renewals.needsConfirmation(context.connection(), member);
        handlerContext.liveness().recordHeartbeat(member.key(), member.epoch());
        return doubtful;
    }

    private static boolean isRegistered(RouteView view, BrokerIdentity broker) {
        MemberRecord member = view.member(broker.key());
        return member != null && member.identity().equals(broker);
    }

    /** On the event loop of the call's peer. */
    private void begin(PendingRegistration pending) {
        CompletionStage<Void> decided = offers.shouldOffer(pending)
                ? offers.offer(pending).thenCompose(outcome -> offered(pending, outcome))
                : read(pending);
        decided.whenComplete((done, fault) -> end(pending, fault));
    }

    private CompletionStage<Void> offered(PendingRegistration pending, Outcome outcome) {
        if (RegistrationOffers.mustBeSent(outcome)) {
            Runnable expected = handlerContext.submitter().expect(pending.broker(), pending.hash());
            return read(pending).whenComplete((done, fault) -> expected.run());
        }
        answer(pending.context(), pending.request().broker(), outcome);
        return CompletableFuture.completedStage(null);
    }

    private CompletionStage<Void> read(PendingRegistration pending) {
        if (!pending.hasBody()) {
            fail(pending.context(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
        try {
            return CompletableFuture.supplyAsync(
                            () -> pending.isLarge() ? BulkWork.call(() -> judge(pending)) : judge(pending),
                            handlerContext.workers())
                    .thenCompose(whenJudged -> whenJudged);
        } catch (RejectedExecutionException full) {
            fail(pending.context(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
    }

    private void end(PendingRegistration pending, Throwable fault) {
        RequestContext context = pending.context();
        BrokerIdentity broker = pending.request().broker();
        pending.permit().close();
        context.peer().execute(() -> context.connection().registrationFinished(broker));
        if (fault != null) {
            LOG.error("event=registration-failed broker={}", broker, fault);
            fail(context, context.failure(new Outcome.Unknown("fault: " + fault)));
        }
    }

    private static boolean dropsTopics(RouteView view) {
        return view.configuration().settings().isOn(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION);
    }

    private void recognised(RequestContext context, RegisterBrokerRequest request) {
        handlerContext.metrics().registration(RegistrationResult.RENEWAL_RECOGNISED);
        succeed(context, request.broker(), context.view().at().index());
    }

    /**
     * What a repeat proves when the arrival before it was judged in this very state, and found to lack topics: a report
     * of one of them in between would have moved the revision.
     */
    private Optional<Base> proven(RouteView view, RegisterBrokerRequest request, RegistrationFingerprint fingerprint) {
        BrokerKey key = request.broker().key();
        return known.lacksTopics(key, RegistrationDifference.revision(view, key.name()), fingerprint)
                ? Optional.of(RegistrationDifference.base(view, key))
                : Optional.empty();
    }

    private boolean isKnown(RouteView view, BrokerKey key, RegistrationFingerprint fingerprint) {
        return view.member(key) != null
                && known.isUnchanged(key, RegistrationDifference.revision(view, key.name()), fingerprint);
    }

    /** On a worker. */
    private CompletionStage<Void> judge(PendingRegistration pending) {
        try {
            RouteView view = pending.context().refreshView();
            // a part proves nothing by what it lacks; of a table that does, every topic is wanted
            boolean wanted = pending.context().namedEpoch() == null
                    && pending.fullTableBase().isEmpty();
            Optional<TopicTableReader.Report> changes = wanted ? tables.readChanges(pending, view) : Optional.empty();
            if (changes.isPresent()) {
                RegistrationDifference difference =
                        RegistrationDifference.between(view, changes.get().registration());
                boolean brings = difference.isSmall() && !difference.topics().isEmpty();
                if (brings || (difference.isEmpty() && changes.get().hasAllTopics(view))) {
                    return judge(pending, view, changes.get(), difference);
                }
            }
            TopicTableReader.Report whole = tables.readWhole(pending);
            RouteView latest = pending.context().refreshView();
            return judge(pending, latest, whole, RegistrationDifference.between(latest, whole.registration()));
        } catch (BodyException unreadable) {
            giveUp(pending, unreadable);
            return CompletableFuture.completedStage(null);
        }
    }

    private CompletionStage<Void> judge(
            PendingRegistration pending,
            RouteView view,
            TopicTableReader.Report report,
            RegistrationDifference difference) {
        Registration registration = report.registration();
        // a native broker counts its version up for a reason, and asks whether it is known
        boolean onlyMoves = report.isWhole()
                && !pending.context().header().marked()
                && moves.recordAndCheckVersionOnly(registration);
        if (difference.isEmpty()) {
            LogIndex revision = difference.base().revision();
            boolean lacksTopics = report.isWhole() && FullTableDetector.lacksTopics(view, registration);
            known.remember(pending.broker(), revision, pending.fingerprint(), lacksTopics);
            tables.markApplied(revision, report);
        }
        boolean renewal = difference.isEmpty() || (onlyMoves && difference.versionAlone());
        if (renewal && isAnswerable(pending, view)) {
            boolean proves =
                    pending.fullTableBase().filter(difference.base()::equals).isPresent();
            return proves ? drop(pending.context(), registration, difference.base()) : renewed(pending, registration);
        }
        return bring(pending, report, difference);
    }

    /** All renewals also may have become doubtful since it came. */
    private boolean isAnswerable(PendingRegistration pending, RouteView view) {
        MemberRecord member = view.member(pending.request().broker().key());
        return !pending.needsConfirmation()
                && !renewals.allNeedConfirmation()
                && (member == null || pending.context().matchesEpochOf(member));
    }

    private CompletionStage<Void> bring(
            PendingRegistration pending, TopicTableReader.Report report, RegistrationDifference difference) {
        RequestContext context = pending.context();
        BrokerIdentity broker = pending.request().broker();
        if (context.shouldTryAnotherNode()) {
            answer(context, broker, new Outcome.NotLeader(""));
            return CompletableFuture.completedStage(null);
        }
        context.releaseView();
        Delivery delivery = new Delivery(pending, report);
        Epoch updated = context.namedEpoch();
        CompletionStage<Outcome> outcome = updated == null
                ? writeQueue.submit(delivery, difference)
                : handlerContext
                        .submitter()
                        .submit(
                                new ControllerRequest.Update(report.registration(), updated),
                                handlerContext.submitter().limits().registrationTimeout(),
                                delivery::isWanted);
        return outcome.thenAccept(word -> answer(context, broker, word));
    }

    private final class Delivery implements BrokerWriteQueue.Write {
        private final PendingRegistration pending;
        private TopicTableReader.Report report;

        Delivery(PendingRegistration pending, TopicTableReader.Report report) {
            this.pending = pending;
            this.report = report;
        }

        @Override
        public Registration changes() {
            return report.registration();
        }

        @Override
        public RegistrationDifference diff(RouteView view) {
            return pending.isLarge() ? BulkWork.call(() -> readAgainst(view)) : readAgainst(view);
        }

        private RegistrationDifference readAgainst(RouteView view) {
            try {
                if (!report.isWhole()) {
                    Optional<TopicTableReader.Report> changes = tables.readChanges(pending, view);
                    report = changes.isPresent() ? changes.get() : tables.readWhole(pending);
                }
                return RegistrationDifference.between(view, report.registration());
            } catch (BodyException unreadable) {
                throw new CompletionException(unreadable);
            }
        }

        @Override
        public Registration whole() {
            try {
                report = report.isWhole() ? report : tables.readWhole(pending);
                return report.registration();
            } catch (BodyException unreadable) {
                throw new CompletionException(unreadable);
            }
        }

        @Override
        public long deadlineNanos() {
            return offers.deadlineNanos(pending);
        }

        @Override
        public RegistrationHash hash() {
            return pending.hash();
        }

        @Override
        public boolean isWanted() {
            return pending.isWanted();
        }

        @Override
        public boolean canAnswerLocally() {
            return RegisterBrokerHandler.this.isAnswerable(
                    pending, handlerContext.views().view());
        }

        @Override
        public void markApplied(LogIndex revision) {
            tables.markApplied(revision, report);
        }
    }

    private CompletionStage<Void> renewed(PendingRegistration pending, Registration registration) {
        handlerContext.metrics().registration(RegistrationResult.RENEWAL_PARSED);
        succeed(
                pending.context(),
                registration.broker(),
                pending.context().view().at().index());
        return CompletableFuture.completedStage(null);
    }

    /**
     * Whatever becomes of it, the registration itself stands. What does not fit one entry goes with later repeats, and
     * so does what another change came before.
     */
    private CompletionStage<Void> drop(RequestContext context, Registration registration, Base base) {
        LogIndex index = context.view().at().index();
        List<TopicName> lacking = FullTableDetector.missingTopics(context.view(), registration);
        List<TopicName> first = lacking.subList(0, EntrySplitter.namesFitting(lacking, DROP_BYTES));
        context.releaseView();
        return handlerContext
                .submitter()
                .submit(
                        new ControllerRequest.Direct(
                                new DropTopics(registration.broker().key(), base, first)),
                        handlerContext.submitter().limits().registrationTimeout())
                .thenAccept(outcome -> {
                    LOG.info(
                            "event=topics-dropped broker={} topics={} of={} outcome={}",
                            registration.broker(),
                            first.size(),
                            lacking.size(),
                            outcome);
                    handlerContext.metrics().registration(RegistrationResult.RENEWAL_PARSED);
                    context.refreshView();
                    succeed(context, registration.broker(), index);
                });
    }

    private void giveUp(PendingRegistration pending, BodyException unreadable) {
        if (unreadable.kind() == BodyException.Kind.NO_ROOM && !pending.permit().isTooLarge()) {
            fail(pending.context(), OutcomeReply.overloaded());
            return;
        }
        handlerContext.metrics().registration(RegistrationResult.REFUSED);
        pending.context().reply(unreadable(unreadable));
    }

    private static Response unreadable(BodyException unreadable) {
        return switch (unreadable.kind()) {
                // stock's own words and its empty fields
            case CHECKSUM -> new Response(
                    ResponseCode.SYSTEM_ERROR, "crc32 not match", new TreeMap<>(), EncodedBody.EMPTY);
            case NO_ROOM -> Response.error(
                    ResponseCode.SYSTEM_ERROR,
                    "refused, it is too large: its topic table takes more memory than this node gives to all"
                            + " registrations together");
            case MALFORMED, TOO_LARGE -> Response.error(
                    ResponseCode.SYSTEM_ERROR, "Failed to decode RegisterBrokerBody, " + unreadable.getMessage());
        };
    }

    private void answer(RequestContext context, BrokerIdentity broker, Outcome outcome) {
        context.refreshView();
        if (outcome instanceof Outcome.Applied applied) {
            handlerContext.metrics().registration(RegistrationResult.CHANGED);
            succeed(context, broker, applied.index());
        } else if (outcome instanceof Outcome.Unchanged unchanged) {
            // another node was first with it
            handlerContext.metrics().registration(RegistrationResult.RENEWAL_PARSED);
            succeed(context, broker, unchanged.index());
        } else if (outcome instanceof Outcome.Refused refused) {
            handlerContext.metrics().registration(RegistrationResult.REFUSED);
            context.reply(
                    refused.reason() == Refusal.STALE_EPOCH && context.namedEpoch() != null
                            ? NativeHeartbeats.unknownEpoch(context.namedEpoch())
                            : context.failure(outcome));
        } else {
            if (outcome instanceof Outcome.Unknown) {
                // it may stand, under an epoch that nobody told: a goodbye must ask for it
                context.peer().execute(() -> context.connection().forget(broker));
            }
            fail(context, context.failure(outcome));
        }
    }

    private void fail(RequestContext context, Response response) {
        handlerContext.metrics().registration(RegistrationResult.FAILED);
        context.reply(response);
    }

    /**
     * @param index where the registration is known to stand; a member of a later epoch is another registration, which
     *     was not acknowledged here
     */
    private void succeed(RequestContext context, BrokerIdentity broker, LogIndex index) {
        Optional<MemberRecord> registered = Optional.ofNullable(context.view().member(broker.key()))
                .filter(member -> member.identity().equals(broker))
                .filter(member -> member.epoch().index() <= index.value());
        Optional<Epoch> epoch = registered.map(MemberRecord::epoch);
        epoch.ifPresent(
                found -> handlerContext.liveness().recordHeartbeatAt(broker.key(), found, context.receivedNanos()));
        SortedMap<String, String> fields = master(context.view(), broker);
        if (context.header().marked()) {
            registered.ifPresent(member -> {
                fields.put(Marker.EPOCH, member.epoch().toString());
                NativeHeartbeats.suggestInterval(context.view(), member.heartbeatTimeoutMillis(), fields);
            });
        }
        Response response = Response.ok(fields, orderConfiguration(context.view()));
        context.peer().execute(() -> {
            epoch.ifPresent(found -> renewals.acknowledge(context.peer(), broker, found));
            context.reply(response);
        });
    }

    /** Its presence tells a broker which of its topics are ordered. */
    private static EncodedBody orderConfiguration(RouteView view) {
        Configuration configuration = view.configuration();
        if (!configuration.settings().isOn(ClusterSetting.RETURN_ORDER_TOPIC_CONFIG_TO_BROKER)) {
            return EncodedBody.EMPTY;
        }
        EncodedBody table = configuration.table(KvNamespace.ORDER_TOPIC_CONFIG);
        return table == null ? EncodedBody.EMPTY : table;
    }

    /** What a slave is told of its master, when that is live and registered for the same cluster. */
    private static SortedMap<String, String> master(RouteView view, BrokerIdentity broker) {
        SortedMap<String, String> fields = new TreeMap<>();
        if (!broker.id().isMaster()) {
            MemberRecord master = view.member(new BrokerKey(broker.name(), BrokerId.MASTER));
            if (master != null && !master.isFenced() && master.cluster().equals(broker.cluster())) {
                fields.put("masterAddr", master.address().value());
                if (master.haServerAddress() != null) {
                    fields.put("haServerAddr", master.haServerAddress());
                }
            }
        }
        return fields;
    }
}
