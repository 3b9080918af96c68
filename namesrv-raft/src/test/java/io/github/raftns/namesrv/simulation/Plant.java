package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.DropTopics;
import io.github.raftns.namesrv.command.ExpireBroker;
import io.github.raftns.namesrv.command.FenceBroker;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Proposer;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.command.UnregisterBroker;
import io.github.raftns.namesrv.leadership.ControllerApi;
import io.github.raftns.namesrv.leadership.Forwarder;
import io.github.raftns.namesrv.liveness.LivenessLimits;
import io.github.raftns.namesrv.probe.ProbeResult;
import io.github.raftns.namesrv.probe.Prober;
import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadNotPossible;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.model.BrokerName;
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
 * Faults of ours that the simulation must find, planted from outside: what a node stands on does not do what it should.
 * Where one protection covers for the other, the other one is lost too, and the comment says so.
 */
@SuppressWarnings("ImmutableEnumChecker") // suppliers that keep nothing
enum Plant {
    /** The machine takes a verdict for the registration that stands, not for the one that was judged. */
    NO_EPOCH_FENCE(() -> new Fittings() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return Faulty.ofPresentEpoch(command, before);
        }
    }),

    /** The machine takes a verdict of any term; so does the log, which refuses it else. */
    NO_TERM_FENCE(() -> new Fittings() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return Faulty.ofPresentTerm(command, term);
        }

        @Override
        public Proposer proposer(Proposer real) {
            return Faulty.verdicts(real, (command, expectedTerm) -> real.propose(command));
        }
    }),

    /** Eight seconds from before its office count against the leases of a new leader: its clock makes up for them. */
    NO_GRACE_AT_TAKE_OVER(() -> new Fittings() {
        @Override
        public MonotonicClock livenessClock(SimulatedNode node, NodeTime real) {
            return new MonotonicClock() {
                private long last = real.nanoTime();
                private long ahead;

                @Override
                public long nanoTime() {
                    long now = real.nanoTime();
                    if (node.belief().isLeader() && node.ranInOffice(0) < 5 * World.SECOND) {
                        ahead += (now - last) * 8 / 5; // too little at a time to be taken for a pause
                    }
                    last = now;
                    return now + ahead;
                }
            };
        }
    }),

    /** With one node: of three, another leads before a pause is long enough to do harm. */
    OWN_PAUSE_UNNOTICED(
            1,
            () -> Faulty.limits(real -> new LivenessLimits(
                    real.timeout(),
                    real.tick(),
                    real.queryTimeout(),
                    Duration.ofHours(1),
                    real.reportTimeout(),
                    real.probeAfter(),
                    real.fenceAfter(),
                    real.disconnectGrace(),
                    real.refusalGrace()))),

    /** Nobody is asked whether a broker without channels lives. */
    CLOSE_MEANS_REMOVAL(() -> Faulty.prober(real -> Faulty.always(ProbeResult.REFUSED))),

    /** Closes that this node began, or caused. Its broker's address and the members speak against them; not here. */
    OWN_CLOSE_COUNTED(() -> new Fittings() {
        @Override
        public Ending ending(Ending real) {
            return new Ending(true);
        }

        @Override
        public Prober prober(Prober real) {
            return Faulty.always(ProbeResult.REFUSED);
        }

        @Override
        public Forwarder forwarder(Forwarder real) {
            return new Faulty.NobodyIsBelieved(real);
        }
    }),

    /**
     * It removes whoever is at the address. No goodbye is late enough to meet a successor that took its time to start, so
     * these are back at once.
     */
    GOODBYE_WITHOUT_EPOCH(() -> new Fittings() {
        @Override
        public long restartNanos() {
            return 1_100 * World.MILLI;
        }

        @Override
        public ControllerApi desk(ControllerApi real, Proposer proposer, RouteViewHolder views) {
            return Faulty.desk(
                    (controller, log, shown, request) -> controller.handle(
                            request instanceof ControllerRequest.Direct direct
                                            && direct.command() instanceof UnregisterBroker goodbye
                                    ? new ControllerRequest.Direct(Faulty.ofPresentEpoch(goodbye, shown))
                                    : request),
                    real,
                    proposer,
                    views);
        }

        @Override
        public Command read(Command command, Term term, RouteView before) {
            return command instanceof UnregisterBroker goodbye ? Faulty.ofPresentEpoch(goodbye, before) : command;
        }
    }),

    /** The machine takes a difference for one to the state that it finds. */
    BASE_UNCHECKED(() -> new Fittings() {
        @Override
        public Command read(Command command, Term term, RouteView before) {
            return command instanceof RegisterBroker each
                    ? new RegisterBroker(each.registration(), null, each.complete(), each.leaderTimeMillis())
                    : command;
        }
    }),

    /** A node answers renewals by its own state however old that is. */
    STALE_RENEWAL_ANSWERED(() -> new Fittings() {
        @Override
        public HandlerLimits door(HandlerLimits real) {
            return new HandlerLimits(
                    real.maxStaleness(),
                    real.unknownTopicHold(),
                    Duration.ofDays(1),
                    real.cachedFingerprints(),
                    real.offeredBytes(),
                    real.sessionIdle());
        }
    }),

    /** No member is asked for what it has heard, and none is said to have heard anything. */
    VERDICT_WITHOUT_ASKING(() -> Faulty.forwarder(Faulty.NobodyKnows::new)),

    /** A silent broker is not asked, but taken for one that did not answer. */
    FENCE_BY_SILENCE_ALONE(
            () -> Faulty.prober(real -> Faulty.firstThen(ProbeResult.ANSWERED, Faulty.always(ProbeResult.SILENT)))),

    /** Every registration is taken for a whole table. */
    ABSENCE_READ_AS_REMOVAL(() -> new Fittings() {
        @Override
        public ControllerApi desk(ControllerApi real, Proposer proposer, RouteViewHolder views) {
            return Faulty.desk(
                    (controller, log, before, request) -> controller
                            .handle(request)
                            .thenCompose(outcome -> {
                                boolean stands = outcome.isSuccess() && request instanceof ControllerRequest.Register;
                                return stands
                                        ? dropOthers(
                                                        ((ControllerRequest.Register) request).registration(),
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

    SIGNS_OF_MEMBERS_LOST(() -> new Fittings() {
        @Override
        public Forwarder forwarder(Forwarder real) {
            return new Faulty.SilentMembers(new Faulty.NobodyIsBelieved(real));
        }

        @Override
        public PeerAnswer answer(long connection) {
            return PeerAnswer.UNKNOWN;
        }
    }),

    ANSWERS_ON_CHANNELS_READ_AS_SILENCE(() -> new Fittings() {
        private final Set<Long> seen = new HashSet<>();

        @Override
        public PeerAnswer answer(long connection) {
            return seen.add(connection) ? PeerAnswer.ANSWERED : PeerAnswer.SILENT;
        }
    }),

    NO_READ_INDEX_EVER(() -> new Fittings() {
        @Override
        public ReadBarrier barrier(ReadBarrier real) {
            return (policy, timeout) -> policy instanceof ReadPolicy.Linearizable
                    ? CompletableFuture.failedStage(new ReadNotPossible("never"))
                    : real.await(policy, timeout);
        }
    }),

    FENCE_TOO_EARLY(() -> Faulty.limits(
            real -> real.probing(Duration.ofSeconds(1), Duration.ofMillis(5_500), real.disconnectGrace()))),

    PROBES_TOO_LATE(() ->
            Faulty.limits(real -> real.probing(Duration.ofHours(1), Duration.ofHours(2), real.disconnectGrace()))),

    REPORTS_TOO_SELDOM(
            () -> Faulty.limits(real -> real.probing(real.probeAfter(), Duration.ofSeconds(20), real.disconnectGrace())
                    .reportingEvery(Duration.ofSeconds(4)))),

    PROOF_WITHOUT_AN_ANSWER(() -> Faulty.prober(real -> Faulty.firstThen(ProbeResult.ANSWERED, real))),

    SILENCE_READ_AS_ANSWER(() -> Faulty.prober(real -> Faulty.always(ProbeResult.ANSWERED))),

    NO_EXPIRY(() -> Faulty.losing(ExpireBroker.class)),

    NO_FENCE(() -> Faulty.losing(FenceBroker.class)),

    LEASES_TOO_SHORT(() -> Faulty.roll(3, 1)),

    LEASES_TOO_LONG(() -> Faulty.roll(1, 3)),

    CLOCK_TOO_FAST(() -> Faulty.clock(1.4)),

    CLOCK_TOO_SLOW(() -> Faulty.clock(0.5)),

    OLD_SIGNS_TOLD_AS_NEW(() -> Faulty.forwarder(Faulty.EverYoung::new));

    private static final int NODES = 3;

    private final int nodes;
    private final Supplier<Fittings> fittings;

    Plant(Supplier<Fittings> fittings) {
        this(NODES, fittings);
    }

    Plant(int nodes, Supplier<Fittings> fittings) {
        this.nodes = nodes;
        this.fittings = fittings;
    }

    /** Whether the run of that seed fails with it, and does not without it. */
    boolean isFound(long seed) {
        Fittings planted = fittings.get();
        Fittings sound = new Fittings() {
            @Override
            public long restartNanos() {
                return planted.restartNanos();
            }
        };
        return !failure(seed, planted).isEmpty() && failure(seed, sound).isEmpty();
    }

    /** What a run says that fails; empty when it does not. */
    private String failure(long seed, Fittings with) {
        try {
            Simulation.run(seed, nodes, Runs.SECONDS, with, new Coverage(), false);
            return "";
        } catch (AssertionError broken) {
            return broken.getMessage();
        }
    }

    private static CompletionStage<Outcome> dropOthers(Registration registration, RouteView shown, Proposer log) {
        BrokerName name = registration.broker().name();
        List<TopicName> others = new ArrayList<>(shown.topicsOf(name));
        others.removeAll(
                registration.table().topics().stream().map(ReportedTopic::name).toList());
        Base base = OnlyWhatWasJudged.base(shown, registration.broker().key());
        return log.propose(new DropTopics(registration.broker().key(), base, others));
    }
}
