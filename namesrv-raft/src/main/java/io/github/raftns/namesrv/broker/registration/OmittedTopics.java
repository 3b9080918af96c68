package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.controller.RegistrationDifference;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.command.ControllerRequest;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.Refusal;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.Marks;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the topics that a master's whole table omits. It does so once for a new process, whose broker name may still
 * have topics of the former one, and always under {@code deleteTopicWithBrokerRegistration}. A slave's table never
 * counts, because it is a copy that may lag.
 *
 * <p>A {@link TableRound} finds those topics, or a {@link NativeTable} for a native broker, to which the setting does
 * not apply. The state is local to this node, and losing it only delays the removal.
 * Thread-safe; {@link BrokerRequestQueues} lets one registration of a broker in at a time.
 */
public final class OmittedTopics {
    /** Named after the handler, so that all log events of a registration have one logger. */
    private static final Logger LOG = LoggerFactory.getLogger(RegisterBrokerHandler.class);
    /** The most topics that one {@link DropTopics} log entry removes. It has room for that many of the longest names. */
    static final int DROP_MAX = 10_000;

    private static final int MASTERS_MAX = 4_096;

    /** Holds what one registration epoch has sent on one connection. */
    private static final class Master {
        private final Epoch epoch;
        private final long connection;
        /** The registrations that were examined at {@link #revision}, and so need not be parsed again. */
        private final Set<RegistrationFingerprint> examined = ConcurrentHashMap.newKeySet();

        private volatile LogIndex revision = LogIndex.NONE;
        private volatile TableRound round; // null between rounds
        private volatile NativeTable parts; // null unless a native broker has sent only a part of its table
        private volatile boolean splitsTable;

        Master(Epoch epoch, long connection) {
            this.epoch = epoch;
            this.connection = connection;
        }
    }

    private final RouteViewHolder views;
    private final WriteSubmitter submitter;
    private final Executor workers;
    private final Map<BrokerSender, Master> masters = new LinkedHashMap<>(16, 0.75f, true); // guarded by this

    public OmittedTopics(RouteViewHolder views, WriteSubmitter submitter, Executor workers) {
        this.views = views;
        this.submitter = submitter;
        this.workers = workers;
    }

    /** Returns whether this broker's tables are examined for omitted topics. */
    static boolean applies(RouteView view, BrokerIdentity broker) {
        GroupView group = view.group(broker.name());
        return group != null
                && broker.id().isMaster()
                && (group.row().hasFormerTopics()
                        || view.configuration().settings().isOn(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION));
    }

    /** Returns whether a registration must be parsed even though it is known to change nothing. */
    boolean needsParsing(RouteView view, BrokerIdentity broker, RegistrationFingerprint fingerprint) {
        if (!applies(view, broker)) {
            return false;
        }
        Master master = find(broker);
        return master == null
                || master.round != null
                || master.parts != null
                || !master.revision.equals(RegistrationDifference.revision(view, broker.name()))
                || !master.examined.contains(fingerprint);
    }

    /** Returns whether the broker should send its table again, which one that only queries its version would not. */
    boolean awaitsTable(RouteView view, MemberRecord member, RequestHeader query) {
        if (!applies(view, member.identity())) {
            return false;
        }
        if (query.marked()) {
            // An older client does not say how many topics it holds, and would be asked for ever.
            return query.marks().topics() != null
                    && view.group(member.key().name()).row().hasFormerTopics();
        }
        Master master = find(member.identity());
        return master == null
                || !master.epoch.equals(member.epoch())
                || master.examined.isEmpty()
                || master.round != null;
    }

    /** Records that a registration of this broker was not examined, so that its topics do not count as omitted. */
    void forget(BrokerIdentity broker) {
        Master master = find(broker);
        if (master != null) {
            master.round = null;
            master.examined.clear();
        }
    }

    /**
     * Examines a registration that is applied, on a worker, and removes the omitted topics if it completes a whole
     * table. The stage completes when the removal has ended, with or without success.
     *
     * @param appliedAt an index at which the state had the registration; a later epoch is another process's
     */
    CompletionStage<Void> examine(ParsedRegistration parsed, LogIndex appliedAt) {
        BrokerIdentity broker = parsed.registration().broker();
        if (applies(views.view(), broker) && !parsed.isOlderThan(views.view())) {
            try {
                return CompletableFuture.supplyAsync(
                                () -> examine(parsed.pending(), parsed.registration(), appliedAt), workers)
                        .thenCompose(removed -> removed);
            } catch (RejectedExecutionException full) {
                LOG.debug("the workers are busy, so a later round finds the topics that {} omits", broker);
            }
        }
        forget(broker);
        return CompletableFuture.completedStage(null);
    }

    private CompletionStage<Void> examine(PendingRegistration pending, Registration registration, LogIndex appliedAt) {
        RouteView view = views.view();
        BrokerIdentity broker = registration.broker();
        MemberRecord member = view.member(broker.key());
        if (member == null
                || !member.identity().equals(broker)
                || member.epoch().beganAfter(appliedAt)
                || !applies(view, broker)) {
            forget(broker);
            return CompletableFuture.completedStage(null);
        }
        boolean hasFormerTopics = view.group(broker.name()).row().hasFormerTopics();
        Master master = remember(member, pending, RegistrationDifference.revision(view, broker.name()));
        Optional<TopicSet> omitted;
        if (pending.context().header().marked()) {
            omitted = hasFormerTopics
                    ? ofNative(view, master, pending.context().header().marks(), registration)
                    : Optional.empty();
        } else if (!hasFormerTopics
                && !view.hasOnly(broker.name(), registration.table())
                && hasStaticTopics(registration.table())) {
            master.round = null; // as in stock, the setting does not apply to such a table
            omitted = Optional.empty();
        } else {
            omitted = ofStock(view, master, registration);
        }
        // Another node may have removed them during the round.
        return omitted.map(topics -> topics.names().stream()
                        .filter(view.topicsOf(broker.name())::contains)
                        .toList())
                .filter(topics -> hasFormerTopics || !topics.isEmpty())
                .map(topics -> drop(view, broker, topics, pending.arrival().requesterFor(broker)))
                .orElseGet(() -> CompletableFuture.completedStage(null));
    }

    private static Optional<TopicSet> ofStock(RouteView view, Master master, Registration registration) {
        TableRound round = master.round;
        if (round != null) {
            round.add(registration.table());
        }
        // What an earlier table still had may be missing from this one.
        if (round == null || round.foundNothingInSeveralTables()) {
            round = TableRound.begin(view, registration).orElse(null);
        }
        if (round == null || !round.isOver()) {
            master.round = round;
            return Optional.empty();
        }
        master.round = null;
        master.splitsTable = round.splitsTable(master.splitsTable);
        return round.omitted(master.splitsTable);
    }

    private static Optional<TopicSet> ofNative(RouteView view, Master master, Marks marks, Registration registration) {
        TopicTable table = registration.table();
        // An older client gives no number. It creates a registration with its whole table, or with no topic.
        if (marks.topics() == null && (marks.epoch() != null || table.topics().isEmpty())) {
            return Optional.empty();
        }
        NativeTable parts = master.parts == null ? new NativeTable() : master.parts;
        boolean whole = parts.add(table, marks.topics() == null ? table.topics().size() : marks.topics());
        master.parts = whole ? null : parts;
        BrokerKey broker = registration.broker().key();
        // A table that was delayed lacks the topics that the broker has since reported through another node.
        return whole && view.member(broker).dataVersion().equals(table.version())
                ? Optional.of(parts.omitted(view.topicsOf(broker.name())))
                : Optional.empty();
    }

    private static boolean hasStaticTopics(TopicTable table) {
        return table.topics().stream().anyMatch(topic -> topic.mapping() != null);
    }

    /** Topics that do not fit one entry, or whose removal loses a race with another change, go after the next round. */
    private CompletionStage<Void> drop(
            RouteView view, BrokerIdentity broker, List<TopicName> omitted, String requester) {
        List<TopicName> first = omitted.subList(0, Math.min(omitted.size(), DROP_MAX));
        Base base = RegistrationDifference.base(view, broker.key());
        DropTopics command = new DropTopics(broker.key(), base, first, first.size() == omitted.size());
        return submitter
                .submit(
                        new ControllerRequest.Direct(command, requester),
                        submitter.limits().adminTimeout())
                .thenAccept(outcome -> {
                    forget(broker);
                    // The other nodes try the same, and only the first removal is applied.
                    if (outcome instanceof Outcome.Applied && !first.isEmpty()) {
                        LOG.info(
                                "event=topics-dropped broker={} topics={} of={} outcome={} first=\"{}\"",
                                broker,
                                first.size(),
                                omitted.size(),
                                outcome,
                                Printable.of(first.get(0).value()));
                    } else if (!outcome.isSuccess() && !lostRace(outcome)) {
                        LOG.warn(
                                "event=topics-not-dropped broker={} topics={} outcome=\"{}\""
                                        + " advice=\"it is tried again after the broker's next tables\"",
                                broker,
                                omitted.size(),
                                outcome);
                    }
                });
    }

    private static boolean lostRace(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BASE_MOVED;
    }

    private synchronized Master find(BrokerIdentity broker) {
        return masters.get(BrokerSender.of(broker));
    }

    /** A round does not span connections, because requests may be lost between them. */
    private synchronized Master remember(MemberRecord member, PendingRegistration pending, LogIndex revision) {
        BrokerSender sender = BrokerSender.of(member.identity());
        long connection = pending.context().peer().connectionId();
        Master master = masters.get(sender);
        if (master == null || !master.epoch.equals(member.epoch()) || master.connection != connection) {
            master = new Master(member.epoch(), connection);
            masters.put(sender, master);
            if (masters.size() > MASTERS_MAX) {
                masters.remove(masters.keySet().iterator().next());
            }
        }
        if (!master.revision.equals(revision) || master.examined.size() > HandlerLimits.CHUNKS_MAX) {
            master.examined.clear();
            master.revision = revision;
        }
        master.examined.add(pending.fingerprint());
        return master;
    }
}
