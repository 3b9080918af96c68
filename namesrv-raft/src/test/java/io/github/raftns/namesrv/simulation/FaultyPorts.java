package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.liveness.BrokerDirectory;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.rocksdb.Snapshot;

/** Provides faulty versions of the interfaces that a node depends on. */
public final class FaultyPorts {
    private FaultyPorts() {}

    static NodeOverrides limits(UnaryOperator<LivenessLimits> change) {
        return new NodeOverrides() {
            @Override
            public LivenessLimits limits(LivenessLimits real) {
                return change.apply(real);
            }
        };
    }

    static NodeOverrides prober(UnaryOperator<Prober> change) {
        return new NodeOverrides() {
            @Override
            public Prober prober(Prober real) {
                return change.apply(real);
            }
        };
    }

    static NodeOverrides forwarder(UnaryOperator<Forwarder> change) {
        return new NodeOverrides() {
            @Override
            public Forwarder forwarder(Forwarder real) {
                return change.apply(real);
            }
        };
    }

    /** Returns a proposer that gives proposals with an expected term to {@code instead}, and passes the others on. */
    public static Proposer withTerm(Proposer real, BiFunction<Command, Term, CompletionStage<Outcome>> instead) {
        return new Proposer() {
            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin) {
                return real.propose(command, origin);
            }

            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
                return instead.apply(command, expectedTerm);
            }
        };
    }

    static NodeOverrides losing(Class<? extends Command> kind) {
        return new NodeOverrides() {
            @Override
            public Proposer proposer(Proposer real) {
                return withTerm(
                        real,
                        (command, term) -> kind.isInstance(command)
                                ? CompletableFuture.completedStage(new Outcome.Unknown("lost"))
                                : real.propose(command, Origin.NONE, term));
            }
        };
    }

    static NodeOverrides clock(double rate) {
        return new NodeOverrides() {
            @Override
            public MonotonicClock clock(SimulatedNode node, NodeTime real) {
                long origin = real.nanoTime();
                return () -> origin + (long) ((real.nanoTime() - origin) * rate);
            }
        };
    }

    static NodeOverrides scaledLeases(int divisor, int factor) {
        return new NodeOverrides() {
            @Override
            public BrokerDirectory directory(BrokerDirectory real) {
                return new BrokerDirectory() {
                    @Override
                    public Snapshot take() {
                        Snapshot cut = real.take();
                        return new Snapshot(
                                cut.at(),
                                cut.brokers().stream().map(this::changed).toList());
                    }

                    @Override
                    public Optional<Registered> find(BrokerKey broker) {
                        return real.find(broker).map(this::changed);
                    }

                    @Override
                    public LogIndex at() {
                        return real.at();
                    }

                    private Registered changed(Registered each) {
                        return new Registered(
                                each.broker(),
                                each.epoch(),
                                each.address(),
                                each.cluster(),
                                each.version(),
                                each.timeoutMillis() / divisor * factor,
                                each.fence());
                    }
                };
            }
        };
    }

    static Prober always(ProbeResult result) {
        return new Prober() {
            @Override
            public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
                return CompletableFuture.completedStage(result);
            }

            @Override
            public void keepOnly(Set<BrokerAddress> addresses) {}
        };
    }

    static Prober firstThen(ProbeResult first, Prober later) {
        Set<BrokerAddress> seen = new HashSet<>();
        return new Prober() {
            @Override
            public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
                return seen.add(address) ? CompletableFuture.completedStage(first) : later.ask(address, timeout);
            }

            @Override
            public void keepOnly(Set<BrokerAddress> addresses) {}
        };
    }

    /** Passes every call to the real forwarder, unless a subclass overrides it. */
    static class PassedOn implements Forwarder {
        private final Forwarder real;

        PassedOn(Forwarder real) {
            this.real = real;
        }

        @Override
        public CompletionStage<Outcome> forward(Member leader, LeaderRequest request, Duration timeout) {
            return real.forward(leader, request, timeout);
        }

        @Override
        public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
            return real.report(leader, report, timeout);
        }

        @Override
        public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
            return real.ask(member, query, timeout);
        }
    }

    /** Returns the reply of a member that knows nothing of the brokers in the query. */
    private static LivenessReply nothing(Member member, LivenessQuery query) {
        return LivenessSamples.replyTo(query, member.id(), -1, 0, false);
    }

    /** Queries the members, but replaces each reply by one that knows nothing of the brokers. */
    public static final class NobodyIsBelieved extends PassedOn {
        public NobodyIsBelieved(Forwarder real) {
            super(real);
        }

        @Override
        public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
            return super.ask(member, query, timeout).thenApply(any -> Optional.of(nothing(member, query)));
        }
    }

    /** Queries no member, and returns replies that know nothing of the brokers. */
    static final class NobodyKnows extends PassedOn {
        NobodyKnows(Forwarder real) {
            super(real);
        }

        @Override
        public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
            return CompletableFuture.completedStage(Optional.of(nothing(member, query)));
        }
    }

    /** Removes the heartbeats from every report. */
    static final class SilentMembers extends PassedOn {
        SilentMembers(Forwarder real) {
            super(real);
        }

        @Override
        public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
            return super.report(leader, report.toBuilder().clearContacts().build(), timeout);
        }
    }

    /** Puts every broker that was ever heard into each report, as if it had been heard just now. */
    static final class EverYoung extends PassedOn {
        private final Map<BrokerKey, HeartbeatReport.Entry> ever = new HashMap<>();

        EverYoung(Forwarder real) {
            super(real);
        }

        @Override
        public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
            for (HeartbeatReport.Entry each : report.getContactsList()) {
                ever.put(
                        LivenessMessages.brokerOf(each),
                        each.toBuilder().setAgeMillis(0).build());
            }
            return super.report(
                    leader,
                    report.toBuilder()
                            .clearContacts()
                            .addAllContacts(ever.values())
                            .build(),
                    timeout);
        }
    }

    /** Handles a request to the leader in a faulty way. */
    interface FaultyLeader {
        CompletionStage<Outcome> handle(LeaderApi real, Proposer proposer, RouteView shown, LeaderRequest request);
    }

    static LeaderApi leaderApi(FaultyLeader change, LeaderApi real, Proposer proposer, RouteViewHolder views) {
        return new LeaderApi() {
            @Override
            public CompletionStage<Outcome> handle(LeaderRequest request) {
                return change.handle(real, proposer, views.view(), request);
            }

            @Override
            public HeartbeatReportResult handleReport(HeartbeatReport report) {
                return real.handleReport(report);
            }
        };
    }

    /** Rewrites an eviction so that it names the broker's present epoch. */
    static Command ofPresentEpoch(Command command, RouteView before) {
        if (command instanceof ExpireBroker eviction && before.replica(eviction.broker()) != null) {
            return new ExpireBroker(
                    eviction.broker(), before.replica(eviction.broker()).epoch(), eviction.term());
        }
        if (command instanceof FenceBroker eviction && before.replica(eviction.broker()) != null) {
            return new FenceBroker(
                    eviction.broker(),
                    before.replica(eviction.broker()).epoch(),
                    eviction.term(),
                    eviction.cause(),
                    eviction.leaderTimeMillis());
        }
        return command;
    }

    /** Rewrites an eviction so that it names the term of its log entry. */
    static Command ofPresentTerm(Command command, Term term) {
        if (command instanceof ExpireBroker eviction) {
            return new ExpireBroker(eviction.broker(), eviction.epoch(), term);
        }
        if (command instanceof FenceBroker eviction) {
            return new FenceBroker(
                    eviction.broker(), eviction.epoch(), term, eviction.cause(), eviction.leaderTimeMillis());
        }
        return command;
    }

    /** Rewrites an unregistration so that it names the epoch of the broker that is now at the address. */
    static Command ofPresentEpoch(UnregisterBroker unregistration, RouteView before) {
        BrokerIdentity broker = unregistration.broker();
        ReplicaRecord present = before.replicaByAddress(broker.name(), broker.address());
        return present == null
                ? unregistration
                : new UnregisterBroker(broker, present.epoch(), unregistration.recorded(), unregistration.timestamp());
    }

    /** The registration with another base and age. */
    static Command with(RegisterBroker real, Base base, SentAfter sentAfter) {
        return new RegisterBroker(
                real.registration(),
                base,
                real.complete(),
                real.leaderTimeMillis(),
                real.process(),
                real.endedDeletions(),
                sentAfter);
    }
}
