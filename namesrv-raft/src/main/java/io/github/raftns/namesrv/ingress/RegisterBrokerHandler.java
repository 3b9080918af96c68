package io.github.raftns.namesrv.ingress;

import io.github.raftns.namesrv.admission.GrowingPermit;
import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.command.DropTopics;
import io.github.raftns.namesrv.command.Intent;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.Wording;
import io.github.raftns.namesrv.observe.RegistrationResult;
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
 * <p>Of a large table that the state has whole but for a few topics, only those are read ({@link TableReader}).
 *
 * <p>A doubtful one ({@link Renewals}) is no renewal by this node's own state: it goes to the leader like a change,
 * body and all, so that a registration that has gone is made anew at once (design D8). One that comes while a goodbye
 * of its broker is under way here waits for that to be decided (L5).
 *
 * <p>One of a native broker that names its epoch is an update: a part of the table, which is judged against that
 * registration alone and never makes another.
 *
 * <p>Success is answered only for a registration that this node shows, and the connection remembers its epoch then.
 */
final class RegisterBrokerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RegisterBrokerHandler.class);

    /** Of names in one entry. */
    private static final int DROP_BYTES = 256 << 10;

    private final Door door;
    private final Renewals renewals;
    private final OldWords oldWords;
    private final KnownRegistrations known;
    private final VersionMoves moves;
    private final TableReader tables;
    private final RegistrationOffers offers;
    private final RegistrationCourier courier;

    RegisterBrokerHandler(Door door, DoorLimits limits, Renewals renewals) {
        this.door = door;
        this.renewals = renewals;
        this.oldWords = new OldWords(door);
        this.known = new KnownRegistrations(limits.knownRegistrations());
        this.moves = new VersionMoves(VersionMoves.CONTENTS_MAX);
        this.tables = new TableReader(door.decoder());
        this.offers = new RegistrationOffers(door, limits.offeredBytes());
        this.courier = new RegistrationCourier(door);
    }

    /** On the event loop of the call's peer, while the request's body is valid. */
    void handle(Exchange exchange, RegisterBrokerRequest request) {
        RegistrationFingerprint fingerprint =
                RegistrationFingerprint.of(request, exchange.header().version());
        boolean repeated = exchange.namedEpoch() == null // else it is a part, and proves nothing by what it lacks
                && dropsTopics(exchange.view())
                && exchange.view().member(request.broker().key()) != null // or any name would cost memory
                && exchange.connection().repeats(request.broker(), fingerprint);
        boolean doubtful = isDoubtful(exchange, request.broker());
        boolean renews = !doubtful && isKnown(exchange.view(), request.broker().key(), fingerprint);
        Optional<Base> proven = renews && repeated ? proven(exchange.view(), request, fingerprint) : Optional.empty();
        if (renews && proven.isEmpty()) {
            recognised(exchange, request);
            return;
        }
        Wording wording = offers.wording(request.body(), fingerprint);
        int bytes = request.body().remaining();
        boolean offered = offers.isWorthwhile(exchange, request.broker().key(), wording);
        Optional<GrowingPermit> permit = offered
                ? door.gate().waitingRegistration(bytes)
                : door.gate().registration(bytes, isRegistered(exchange.view(), request.broker()));
        if (permit.isEmpty() && renews) {
            recognised(exchange, request); // what it proves can wait
            return;
        }
        boolean here = permit.isPresent();
        if (!here && offered) {
            permit = door.gate().registration(0, false); // a place: its broker may have told the leader as well
        }
        if (permit.isEmpty()) {
            fail(exchange, OutcomeReply.overloaded());
            return;
        }
        exchange.letGo();
        // the view of the receive buffer ends with this turn
        ByteBuffer body = here
                ? ByteBuffer.allocate(bytes).put(request.body().duplicate()).flip()
                : null;
        Arrival arrival = new Arrival(exchange, request, body, fingerprint, doubtful, proven, permit.get(), wording);
        exchange.connection().registrationBegins(request.broker());
        oldWords.judge(exchange, () -> beginAfterGoodbyes(arrival), () -> {
            arrival.permit().close();
            exchange.connection().registrationEnds(request.broker());
            fail(exchange, OldWords.obsolete(exchange));
        });
    }

    /**
     * Answers a stock broker's renewal that {@link #handle} would recognise. Any other leaves no trace, not even as a sign
     * of life, which would take the doubt from it. On the event loop of the call's peer.
     *
     * @return whether it was answered
     */
    boolean renewByBeginning(Call call, RegisterBrokerRequest request, int missingBytes) {
        RouteView view = door.window().view();
        BrokerIdentity broker = request.broker();
        Connection connection = Connection.known(call.peer());
        if (connection == null
                || !isRegistered(view, broker)
                || renewals.areDoubtful(connection, view.member(broker.key()))) {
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
            connection.repeats(broker, repeat.get()); // it stands between the one before and the next
        }
        recognised(new Exchange(call, door, view), request);
        return true;
    }

    /** On the event loop of the call's peer. */
    private void beginAfterGoodbyes(Arrival arrival) {
        boolean waits = renewals.goodbyes().waits(Sender.of(arrival.request().broker()), () -> arrival.exchange()
                .peer()
                .execute(() -> begin(arrival)));
        if (!waits) {
            begin(arrival);
        }
    }

    /**
     * Also a sign of life of the registration that is renewed, or changed: noted here, as its answer may be long in
     * coming.
     */
    private boolean isDoubtful(Exchange exchange, BrokerIdentity broker) {
        if (!isRegistered(exchange.view(), broker)) {
            return exchange.namedEpoch() != null || renewals.areAllDoubtful();
        }
        MemberRecord member = exchange.view().member(broker.key());
        if (!exchange.speaksFor(member)) {
            return true;
        }
        boolean doubtful = renewals.areDoubtful(exchange.connection(), member);
        door.liveness().heard(member.key(), member.epoch());
        return doubtful;
    }

    private static boolean isRegistered(RouteView view, BrokerIdentity broker) {
        MemberRecord member = view.member(broker.key());
        return member != null && member.identity().equals(broker);
    }

    /** On the event loop of the call's peer. */
    private void begin(Arrival arrival) {
        CompletionStage<Void> decided = offers.isWorthwhile(arrival)
                ? offers.offer(arrival).thenCompose(outcome -> offered(arrival, outcome))
                : read(arrival);
        decided.whenComplete((done, fault) -> end(arrival, fault));
    }

    private CompletionStage<Void> offered(Arrival arrival, Outcome outcome) {
        if (RegistrationOffers.mustBeSent(outcome)) {
            Runnable expected = door.submitter().expect(arrival.broker(), arrival.wording());
            return read(arrival).whenComplete((done, fault) -> expected.run());
        }
        answer(arrival.exchange(), arrival.request().broker(), outcome);
        return CompletableFuture.completedStage(null);
    }

    private CompletionStage<Void> read(Arrival arrival) {
        if (!arrival.isHere()) {
            fail(arrival.exchange(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
        try {
            return CompletableFuture.supplyAsync(
                            () -> arrival.isLarge() ? BulkWork.call(() -> judge(arrival)) : judge(arrival),
                            door.workers())
                    .thenCompose(whenJudged -> whenJudged);
        } catch (RejectedExecutionException full) {
            fail(arrival.exchange(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
    }

    private void end(Arrival arrival, Throwable fault) {
        Exchange exchange = arrival.exchange();
        BrokerIdentity broker = arrival.request().broker();
        arrival.permit().close();
        exchange.peer().execute(() -> exchange.connection().registrationEnds(broker));
        if (fault != null) {
            LOG.error("event=registration-failed broker={}", broker, fault);
            fail(exchange, exchange.failure(new Outcome.Unknown("fault: " + fault)));
        }
    }

    private static boolean dropsTopics(RouteView view) {
        return view.configuration().settings().isOn(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION);
    }

    private void recognised(Exchange exchange, RegisterBrokerRequest request) {
        door.meters().registration(RegistrationResult.RENEWAL_RECOGNISED);
        succeed(exchange, request.broker(), exchange.view().at().index());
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
                && known.addsNothing(key, RegistrationDifference.revision(view, key.name()), fingerprint);
    }

    /** On a worker. */
    private CompletionStage<Void> judge(Arrival arrival) {
        try {
            RouteView view = arrival.exchange().latest();
            // a part proves nothing by what it lacks; of a table that does, every topic is wanted
            boolean wanted =
                    arrival.exchange().namedEpoch() == null && arrival.proven().isEmpty();
            Optional<TableReader.Report> changes = wanted ? tables.changes(arrival, view) : Optional.empty();
            if (changes.isPresent()) {
                RegistrationDifference difference =
                        RegistrationDifference.between(view, changes.get().registration());
                boolean brings = difference.isSmall() && !difference.topics().isEmpty();
                if (brings || (difference.isNone() && changes.get().hasAllTopics(view))) {
                    return judge(arrival, view, changes.get(), difference);
                }
            }
            TableReader.Report whole = tables.whole(arrival);
            RouteView latest = arrival.exchange().latest();
            return judge(arrival, latest, whole, RegistrationDifference.between(latest, whole.registration()));
        } catch (BodyException unreadable) {
            giveUp(arrival, unreadable);
            return CompletableFuture.completedStage(null);
        }
    }

    private CompletionStage<Void> judge(
            Arrival arrival, RouteView view, TableReader.Report report, RegistrationDifference difference) {
        Registration registration = report.registration();
        // a native broker counts its version up for a reason, and asks whether it is known
        boolean onlyMoves = report.isWhole() && !arrival.exchange().header().marked() && moves.onlyMoves(registration);
        if (difference.isNone()) {
            LogIndex revision = difference.base().revision();
            boolean lacksTopics = report.isWhole() && WholeTable.lacksTopics(view, registration);
            known.remember(arrival.broker(), revision, arrival.fingerprint(), lacksTopics);
            tables.inForce(revision, report);
        }
        boolean renewal = difference.isNone() || (onlyMoves && difference.versionAlone());
        if (renewal && isAnswerable(arrival, view)) {
            boolean proves = arrival.proven().filter(difference.base()::equals).isPresent();
            return proves ? drop(arrival.exchange(), registration, difference.base()) : renewed(arrival, registration);
        }
        return bring(arrival, report, difference);
    }

    /** All renewals also may have become doubtful since it came. */
    private boolean isAnswerable(Arrival arrival, RouteView view) {
        MemberRecord member = view.member(arrival.request().broker().key());
        return !arrival.doubtful()
                && !renewals.areAllDoubtful()
                && (member == null || arrival.exchange().speaksFor(member));
    }

    private CompletionStage<Void> bring(Arrival arrival, TableReader.Report report, RegistrationDifference difference) {
        Exchange exchange = arrival.exchange();
        BrokerIdentity broker = arrival.request().broker();
        if (exchange.findsALeaderElsewhere()) {
            answer(exchange, broker, new Outcome.NotLeader(""));
            return CompletableFuture.completedStage(null);
        }
        exchange.letGo();
        Delivery delivery = new Delivery(arrival, report);
        Epoch updated = exchange.namedEpoch();
        CompletionStage<Outcome> outcome = updated == null
                ? courier.bring(delivery, difference)
                : door.submitter()
                        .submit(
                                new Intent.Update(report.registration(), updated),
                                door.submitter().limits().registrationHold(),
                                delivery::isWanted);
        return outcome.thenAccept(word -> answer(exchange, broker, word));
    }

    private final class Delivery implements RegistrationCourier.Errand {
        private final Arrival arrival;
        private TableReader.Report report;

        Delivery(Arrival arrival, TableReader.Report report) {
            this.arrival = arrival;
            this.report = report;
        }

        @Override
        public Registration changes() {
            return report.registration();
        }

        @Override
        public RegistrationDifference against(RouteView view) {
            return arrival.isLarge() ? BulkWork.call(() -> readAgainst(view)) : readAgainst(view);
        }

        private RegistrationDifference readAgainst(RouteView view) {
            try {
                if (!report.isWhole()) {
                    Optional<TableReader.Report> changes = tables.changes(arrival, view);
                    report = changes.isPresent() ? changes.get() : tables.whole(arrival);
                }
                return RegistrationDifference.between(view, report.registration());
            } catch (BodyException unreadable) {
                throw new CompletionException(unreadable);
            }
        }

        @Override
        public Registration whole() {
            try {
                report = report.isWhole() ? report : tables.whole(arrival);
                return report.registration();
            } catch (BodyException unreadable) {
                throw new CompletionException(unreadable);
            }
        }

        @Override
        public long endNanos() {
            return offers.endNanos(arrival);
        }

        @Override
        public Wording wording() {
            return arrival.wording();
        }

        @Override
        public boolean isWanted() {
            return arrival.isWanted();
        }

        @Override
        public boolean isAnswerable() {
            return RegisterBrokerHandler.this.isAnswerable(
                    arrival, door.window().view());
        }

        @Override
        public void inForce(LogIndex revision) {
            tables.inForce(revision, report);
        }
    }

    private CompletionStage<Void> renewed(Arrival arrival, Registration registration) {
        door.meters().registration(RegistrationResult.RENEWAL_PARSED);
        succeed(
                arrival.exchange(),
                registration.broker(),
                arrival.exchange().view().at().index());
        return CompletableFuture.completedStage(null);
    }

    /**
     * Whatever becomes of it, the registration itself stands. What does not fit one entry goes with later repeats, and
     * so does what another change came before.
     */
    private CompletionStage<Void> drop(Exchange exchange, Registration registration, Base base) {
        LogIndex index = exchange.view().at().index();
        List<TopicName> lacking = WholeTable.lacking(exchange.view(), registration);
        List<TopicName> first = lacking.subList(0, TopicParts.namesFitting(lacking, DROP_BYTES));
        exchange.letGo();
        return door.submitter()
                .submit(
                        new Intent.Direct(new DropTopics(registration.broker().key(), base, first)),
                        door.submitter().limits().registrationHold())
                .thenAccept(outcome -> {
                    LOG.info(
                            "event=topics-dropped broker={} topics={} of={} outcome={}",
                            registration.broker(),
                            first.size(),
                            lacking.size(),
                            outcome);
                    door.meters().registration(RegistrationResult.RENEWAL_PARSED);
                    exchange.latest();
                    succeed(exchange, registration.broker(), index);
                });
    }

    private void giveUp(Arrival arrival, BodyException unreadable) {
        if (unreadable.kind() == BodyException.Kind.NO_ROOM && !arrival.permit().isTooLarge()) {
            fail(arrival.exchange(), OutcomeReply.overloaded());
            return;
        }
        door.meters().registration(RegistrationResult.REFUSED);
        arrival.exchange().reply(unreadable(unreadable));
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

    private void answer(Exchange exchange, BrokerIdentity broker, Outcome outcome) {
        exchange.latest();
        if (outcome instanceof Outcome.Applied applied) {
            door.meters().registration(RegistrationResult.CHANGED);
            succeed(exchange, broker, applied.index());
        } else if (outcome instanceof Outcome.Unchanged unchanged) {
            // another node was first with it
            door.meters().registration(RegistrationResult.RENEWAL_PARSED);
            succeed(exchange, broker, unchanged.index());
        } else if (outcome instanceof Outcome.Refused refused) {
            door.meters().registration(RegistrationResult.REFUSED);
            exchange.reply(
                    refused.reason() == Refusal.STALE_EPOCH && exchange.namedEpoch() != null
                            ? NativeBeats.unknownEpoch(exchange.namedEpoch())
                            : exchange.failure(outcome));
        } else {
            if (outcome instanceof Outcome.Unknown) {
                // it may stand, under an epoch that nobody told: a goodbye must ask for it
                exchange.peer().execute(() -> exchange.connection().forget(broker));
            }
            fail(exchange, exchange.failure(outcome));
        }
    }

    private void fail(Exchange exchange, Response response) {
        door.meters().registration(RegistrationResult.FAILED);
        exchange.reply(response);
    }

    /**
     * @param index where the registration is known to stand; a member of a later epoch is another registration, which
     *     was not acknowledged here
     */
    private void succeed(Exchange exchange, BrokerIdentity broker, LogIndex index) {
        Optional<MemberRecord> registered = Optional.ofNullable(exchange.view().member(broker.key()))
                .filter(member -> member.identity().equals(broker))
                .filter(member -> member.epoch().index() <= index.value());
        Optional<Epoch> epoch = registered.map(MemberRecord::epoch);
        epoch.ifPresent(found -> door.liveness().heardAt(broker.key(), found, exchange.askedNanos()));
        SortedMap<String, String> fields = master(exchange.view(), broker);
        if (exchange.header().marked()) {
            registered.ifPresent(member -> {
                fields.put(Marker.EPOCH, member.epoch().toString());
                NativeBeats.suggest(exchange.view(), member.heartbeatTimeoutMillis(), fields);
            });
        }
        Response response = Response.ok(fields, orderConfiguration(exchange.view()));
        exchange.peer().execute(() -> {
            epoch.ifPresent(found -> renewals.acknowledge(exchange.peer(), broker, found));
            exchange.reply(response);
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
