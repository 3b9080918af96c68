package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Lists the bugs that the simulation must find. Each is planted from outside, by breaking a dependency of the nodes.
 * Where a second protection would hide the bug, that one is disabled too, and the comment says so.
 */
@SuppressWarnings("ImmutableEnumChecker") // suppliers that keep nothing
enum PlantedBug {
    /** The state machine applies an eviction to the broker's present epoch, and not to the one that was judged. */
    NO_EPOCH_FENCE(() -> new NodeOverrides() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return FaultyPorts.ofPresentEpoch(command, before);
        }
    }),

    /** The state machine accepts an eviction of any term. The log's check of the term is disabled too. */
    NO_TERM_FENCE(() -> new NodeOverrides() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return FaultyPorts.ofPresentTerm(command, term);
        }

        @Override
        public Proposer proposer(Proposer real) {
            return FaultyPorts.withTerm(real, (command, expectedTerm) -> real.propose(command, Origin.NONE));
        }
    }),

    /** A new leader's clock gains eight seconds, as if time from before its term counted against the leases. */
    NO_GRACE_AT_TAKE_OVER(() -> new NodeOverrides() {
        @Override
        public MonotonicClock clock(SimulatedNode node, NodeTime real) {
            return new MonotonicClock() {
                private long last = real.nanoTime();
                private long ahead;

                @Override
                public long nanoTime() {
                    long now = real.nanoTime();
                    if (node.belief().isLeader() && node.ranAsLeader(0) < 5 * EventScheduler.SECOND) {
                        ahead += (now - last) * 8 / 5; // in steps too small to be taken for a pause
                    }
                    last = now;
                    return now + ahead;
                }
            };
        }
    }),

    /**
     * The leader does not notice its own pause. This runs with one node, because with three another would take over
     * before the pause does harm.
     */
    OWN_PAUSE_UNNOTICED(
            1,
            () -> FaultyPorts.limits(real -> new LivenessLimits(
                    real.timeout(),
                    real.tick(),
                    real.queryTimeout(),
                    Duration.ofHours(1),
                    real.reportTimeout(),
                    real.probeAfter(),
                    real.fenceAfter(),
                    real.disconnectGrace(),
                    real.refusalEndsGrace(),
                    real.refusalGrace()))),

    /** Every probe counts as refused, so a broker that has closed its channels is removed even if it is alive. */
    CLOSE_MEANS_REMOVAL(() -> FaultyPorts.prober(real -> FaultyPorts.always(ProbeResult.REFUSED))),

    /**
     * A close that the node itself began or caused counts against the broker. Probes and the members' replies would
     * hide that, so they are disabled too.
     */
    OWN_CLOSE_COUNTED(() -> new NodeOverrides() {
        @Override
        public Ending ending(Ending real) {
            return new Ending(true);
        }

        @Override
        public Prober prober(Prober real) {
            return FaultyPorts.always(ProbeResult.REFUSED);
        }

        @Override
        public Forwarder forwarder(Forwarder real) {
            return new FaultyPorts.NobodyIsBelieved(real);
        }
    }),

    /**
     * An unregistration removes whichever broker is at the address. Brokers restart at once here, because no
     * unregistration is late enough to meet a successor that starts at the usual speed.
     */
    UNREGISTER_WITHOUT_EPOCH(() -> new NodeOverrides() {
        @Override
        public long restartNanos() {
            return 1_100 * EventScheduler.MILLI;
        }

        @Override
        public LeaderApi leaderApi(LeaderApi real, Proposer proposer, RouteViewHolder views) {
            return FaultyPorts.leaderApi(
                    (leaderApi, log, shown, request) -> leaderApi.handle(
                            request instanceof LeaderRequest.Direct direct
                                            && direct.command() instanceof UnregisterBroker unregistration
                                    ? new LeaderRequest.Direct(FaultyPorts.ofPresentEpoch(unregistration, shown))
                                    : request),
                    real,
                    proposer,
                    views);
        }

        @Override
        public Command read(Command command, Term term, RouteView before) {
            return command instanceof UnregisterBroker unregistration
                    ? FaultyPorts.ofPresentEpoch(unregistration, before)
                    : command;
        }
    }),

    /** The state machine applies a difference without checking the base that it was computed from. */
    BASE_UNCHECKED(() -> new NodeOverrides() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return command instanceof RegisterBroker each ? FaultyPorts.with(each, null, each.sentAfter()) : command;
        }
    }),
    /** The machine takes a registration however long it was on its way to the leader. */
    OVERTAKEN_REGISTRATION_APPLIED(() -> new NodeOverrides() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return command instanceof RegisterBroker each ? FaultyPorts.with(each, each.base(), null) : command;
        }
    }),
    /** The state machine accepts a native broker's registration that a node read only after the broker unregistered. */
    CLOSED_REGISTRATION_APPLIED(() -> new NodeOverrides() {
        @Override
        public boolean nativeBrokers() {
            return true;
        }

        @Override
        public Command read(Command command, Term term, RouteView before) {
            return command instanceof RegisterBroker each && each.sentAfter() != null
                    ? FaultyPorts.with(
                            each,
                            each.base(),
                            new SentAfter(each.sentAfter().node(), before.at().index()))
                    : command;
        }
    }),
    /** Every registration on a new connection counts as a new process. */
    NEW_CONNECTION_MEANS_NEW_PROCESS(() -> new NodeOverrides() {
        @Override
        public LeaderApi leaderApi(LeaderApi real, Proposer proposer, RouteViewHolder views) {
            return FaultyPorts.leaderApi(
                    (leaderApi, log, shown, request) -> request instanceof LeaderRequest.Register register
                                    && register.arrival().newConnection()
                                    && register.base() != null
                            ? log.propose(
                                    new RegisterBroker(
                                            register.registration(),
                                            register.base(),
                                            true,
                                            0,
                                            BrokerProcess.NEW,
                                            LogIndex.NONE),
                                    Origin.NONE)
                            : leaderApi.handle(request),
                    real,
                    proposer,
                    views);
        }
    }),
    FORMER_TOPICS_KEPT(() -> new NodeOverrides() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return command instanceof DropTopics drop
                    ? new DropTopics(drop.broker(), drop.base(), List.of(), drop.complete())
                    : command;
        }
    }),

    /** A node answers renewals by its own state however old that is. Provisional routes would hide that. */
    STALE_RENEWAL_ANSWERED(() -> new NodeOverrides() {
        @Override
        public WithoutQuorum withoutQuorum() {
            return WithoutQuorum.KEEP_ROUTES;
        }

        @Override
        public HandlerLimits handlerLimits(HandlerLimits real) {
            return new HandlerLimits(
                    real.maxStaleness(),
                    real.unknownTopicWait(),
                    Duration.ofDays(1),
                    real.offeredBytesMin(),
                    real.sessionIdle(),
                    real.hostSharePercent());
        }
    }),

    /** The leader queries no member before an eviction, and assumes that none has heard the broker. */
    EVICTION_WITHOUT_ASKING(() -> FaultyPorts.forwarder(FaultyPorts.NobodyKnows::new)),

    /** A silent broker is not probed, and counts as not having answered. */
    FENCE_BY_SILENCE_ALONE(() -> FaultyPorts.prober(
            real -> FaultyPorts.firstThen(ProbeResult.ANSWERED, FaultyPorts.always(ProbeResult.SILENT)))),

    /** Every registration is taken for a whole table. */
    ABSENCE_READ_AS_REMOVAL(() -> new NodeOverrides() {
        @Override
        public LeaderApi leaderApi(LeaderApi real, Proposer proposer, RouteViewHolder views) {
            return FaultyPorts.leaderApi(
                    (leaderApi, log, before, request) -> leaderApi
                            .handle(request)
                            .thenCompose(outcome -> {
                                boolean stands = outcome.isSuccess() && request instanceof LeaderRequest.Register;
                                return stands
                                        ? dropOthers(
                                                        ((LeaderRequest.Register) request).registration(),
                                                        views.view(),
                                                        log)
                                                .thenApply(any -> outcome)
                                        : CompletableFuture.completedStage(outcome);
                            }),
                    real,
                    proposer,
                    views);
        }
    }),

    SIGNS_OF_MEMBERS_LOST(() -> new NodeOverrides() {
        @Override
        public Forwarder forwarder(Forwarder real) {
            return new FaultyPorts.SilentMembers(new FaultyPorts.NobodyIsBelieved(real));
        }

        @Override
        public PeerAnswer answer(long connection) {
            return PeerAnswer.UNKNOWN;
        }
    }),

    /**
     * Answers on channels count as silence. This runs with native brokers, because only those are probed on their
     * channels repeatedly.
     */
    ANSWERS_ON_CHANNELS_READ_AS_SILENCE(() -> new NodeOverrides() {
        private final Set<Long> seen = new HashSet<>();

        @Override
        public boolean nativeBrokers() {
            return true;
        }

        @Override
        public PeerAnswer answer(long connection) {
            return seen.add(connection) ? PeerAnswer.ANSWERED : PeerAnswer.SILENT;
        }
    }),

    NO_READ_INDEX_EVER(() -> new NodeOverrides() {
        @Override
        public ReadBarrier barrier(ReadBarrier real) {
            return (policy, timeout) -> policy instanceof ReadPolicy.Linearizable
                    ? CompletableFuture.failedStage(new ReadNotPossible("never"))
                    : real.await(policy, timeout);
        }
    }),

    FENCE_TOO_EARLY(() -> FaultyPorts.limits(
            real -> real.probing(Duration.ofSeconds(1), Duration.ofMillis(5_500), real.disconnectGrace()))),

    PROBES_TOO_LATE(() ->
            FaultyPorts.limits(real -> real.probing(Duration.ofHours(1), Duration.ofHours(2), real.disconnectGrace()))),

    REPORTS_TOO_SELDOM(() ->
            FaultyPorts.limits(real -> real.probing(real.probeAfter(), Duration.ofSeconds(20), real.disconnectGrace())
                    .reportingEvery(Duration.ofSeconds(4)))),

    PROOF_WITHOUT_AN_ANSWER(() -> FaultyPorts.prober(real -> FaultyPorts.firstThen(ProbeResult.ANSWERED, real))),

    SILENCE_READ_AS_ANSWER(() -> FaultyPorts.prober(real -> FaultyPorts.always(ProbeResult.ANSWERED))),

    NO_EXPIRY(() -> FaultyPorts.losing(ExpireBroker.class)),

    NO_FENCE(() -> FaultyPorts.losing(FenceBroker.class)),

    LEASES_TOO_SHORT(() -> FaultyPorts.scaledLeases(3, 1)),

    LEASES_TOO_LONG(() -> FaultyPorts.scaledLeases(1, 3)),

    CLOCK_TOO_FAST(() -> FaultyPorts.clock(1.4)),

    CLOCK_TOO_SLOW(() -> FaultyPorts.clock(0.5)),

    OLD_SIGNS_TOLD_AS_NEW(() -> FaultyPorts.forwarder(FaultyPorts.EverYoung::new));

    private static final int NODES = 3;

    private final int nodes;
    private final Supplier<NodeOverrides> overrides;

    PlantedBug(Supplier<NodeOverrides> overrides) {
        this(NODES, overrides);
    }

    PlantedBug(int nodes, Supplier<NodeOverrides> overrides) {
        this.nodes = nodes;
        this.overrides = overrides;
    }

    /** Returns whether the run with this seed fails with the bug, and passes without it. */
    boolean isFound(long seed) {
        NodeOverrides planted = overrides.get();
        NodeOverrides sound = new NodeOverrides() {
            @Override
            public WithoutQuorum withoutQuorum() {
                return planted.withoutQuorum();
            }

            @Override
            public long restartNanos() {
                return planted.restartNanos();
            }

            @Override
            public boolean nativeBrokers() {
                return planted.nativeBrokers();
            }
        };
        return !failure(seed, planted).isEmpty() && failure(seed, sound).isEmpty();
    }

    /** Returns the message with which the run fails, or an empty text if it passes. */
    private String failure(long seed, NodeOverrides with) {
        try {
            Simulation.run(seed, nodes, SeedRunner.SECONDS, with, new Coverage(), false);
            return "";
        } catch (AssertionError broken) {
            return broken.getMessage();
        }
    }

    private static CompletionStage<Outcome> dropOthers(Registration registration, RouteView shown, Proposer log) {
        BrokerName name = registration.broker().name();
        List<TopicName> others = new ArrayList<>(shown.topicsOf(name).names());
        others.removeAll(
                registration.table().topics().stream().map(ReportedTopic::name).toList());
        Base base = StaleCommandInvariant.base(shown, registration.broker().key());
        return log.propose(new DropTopics(registration.broker().key(), base, others), Origin.NONE);
    }
}
