package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.testing.Brokers.broker;

import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.node.ViewBrokerDirectory;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.testing.Addresses;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RememberedPaths;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.ScriptedEventLoopLag;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Runs the liveness service of node 1, which leads in the log's term, over a real state machine and scripted broker
 * addresses. Time passes when the test says so. For one thread.
 */
final class LivenessWorld {
    /** A channel on which every probe is inconclusive. */
    static final ChannelProbe UNUSABLE_CHANNEL =
            timeout -> CompletableFuture.completedStage(ChannelProbe.Result.UNKNOWN);

    final ManualTime time = new ManualTime();
    final InMemoryLog log = new InMemoryLog();
    final LeadershipWatch leadership = new LeadershipWatch();
    final ScriptedForwarder forwarder = new ScriptedForwarder();
    final ScriptedBarrier barrier = new ScriptedBarrier();
    final Addresses addresses = new Addresses(time);
    final ScriptedEventLoopLag lag = new ScriptedEventLoopLag(time);
    final RememberedPaths paths;
    final ProvenAddresses proven;
    final BrokerContacts contacts = new BrokerContacts(time, log.views()::view);
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    final LivenessService service;
    private long connections;

    LivenessWorld() {
        this(LivenessLimits.DEFAULT);
    }

    LivenessWorld(LivenessLimits limits) {
        this(limits, new RememberedPaths());
    }

    /** Starts with the proofs that an earlier process has stored. */
    LivenessWorld(LivenessLimits limits, RememberedPaths paths) {
        this.paths = paths;
        proven = new ProvenAddresses(paths);
        service = new LivenessService(
                new LivenessService.Ports(
                        Nodes.N1.id(),
                        () -> List.of(Nodes.N1, Nodes.N2, Nodes.N3),
                        new ViewBrokerDirectory(log.views()),
                        leadership,
                        forwarder,
                        log,
                        barrier,
                        new SharedProber(addresses, lag, time),
                        lag,
                        proven,
                        contacts,
                        time,
                        time,
                        time,
                        new NodeMetrics(registry)),
                limits);
        service.start();
        leads();
    }

    void leads() {
        leadership.publish(Nodes.leads(Nodes.N1, log.term().number()));
    }

    void follows() {
        leadership.publish(Nodes.follows(Nodes.N2, log.term().number()));
    }

    void nobodyLeads() {
        leadership.publish(Nodes.noLeader(log.term().number()));
    }

    /** A registered broker, alone in its cluster, at an address of its own. */
    Epoch registered(String name) {
        return registered(of(name));
    }

    Epoch registered(Brokers broker) {
        log.append(new RegisterBroker(broker.registration(), null, true, 1));
        return new Epoch(log.views().view().at().index().value());
    }

    /** Registers a broker whose address has answered this node. */
    Epoch proven(String name) {
        return proven(of(name));
    }

    Epoch proven(Brokers broker) {
        addresses.behaves(broker.identity().address(), ProbeResult.ANSWERED);
        Epoch epoch = registered(broker);
        pass(1_000);
        return epoch;
    }

    static Brokers of(String name) {
        return broker(name).in("of " + name).at(name + ".example:10911");
    }

    /** Opens a channel of a stock broker, which answers probes until the test silences it. */
    Channel connect(String name, Epoch epoch) {
        Channel channel = new Channel();
        service.opened(of(name).identity().key(), epoch, channel.id, channel);
        heartbeat(name, epoch);
        return channel;
    }

    /** Fakes a connection that a broker has opened to this node, and counts the probes on it. */
    final class Channel implements ChannelProbe {
        final long id = ++connections;
        boolean silent;
        int probes;

        @Override
        public CompletionStage<Result> ask(Duration timeout) {
            probes++;
            CompletableFuture<Result> result = new CompletableFuture<>();
            time.after(
                    silent ? timeout : Duration.ofMillis(1),
                    () -> result.complete(silent ? Result.SILENT : Result.ANSWERED));
            return result;
        }

        /** The broker closes it. */
        void close() {
            service.closed(id, CloseKind.COUNTED);
        }
    }

    /** This node loses its leadership and wins the next term. */
    void leadsNextTerm() {
        follows();
        pass(500);
        log.nextTerm();
        leads();
    }

    void behaves(String name, ProbeResult result) {
        addresses.behaves(of(name).identity().address(), result);
    }

    void heartbeat(String name, Epoch epoch) {
        service.recordHeartbeat(of(name).identity().key(), epoch);
    }

    void pass(long millis) {
        time.advance(Duration.ofMillis(millis));
    }

    boolean isRegistered(String name) {
        return log.views().view().replica(of(name).identity().key()) != null;
    }

    /** Returns this node's reply to a leader's query that asks it to probe the broker. One second passes. */
    List<LivenessReply.Observation> observe(String name, Epoch epoch) {
        LivenessQuery.Suspect suspect =
                LivenessSamples.suspect(of(name).identity().key(), epoch, true);
        CompletableFuture<LivenessReply> given = service.handleQuery(
                        LivenessSamples.query(Nodes.N2.id(), log.term(), List.of(suspect)))
                .toCompletableFuture();
        pass(1_000);
        return given.join().getObservationsList();
    }

    Epoch epochOf(String name) {
        return log.views().view().replica(of(name).identity().key()).epoch();
    }

    boolean isFenced(String name) {
        return log.views().view().replica(of(name).identity().key()).isFenced();
    }

    /** Makes every member give this reply about each broker in the next queries. */
    void membersReply(int channels, boolean answers, long heardAgeMillis) {
        forwarder.delayQueries(true);
        answer = inquired -> inquired.word()
                .complete(Optional.of(LivenessSamples.replyTo(
                        inquired.inquiry(), inquired.member().id(), heardAgeMillis, channels, answers)));
    }

    /** Makes every later query of a member go unanswered. */
    void membersAreGone() {
        forwarder.delayQueries(true);
        answer = inquired -> inquired.word().complete(Optional.empty());
    }

    /** Makes both other members report at each tick, as running nodes do. */
    void membersSendReports() {
        time.every(
                Duration.ofMillis(500),
                () -> List.of(Nodes.N2, Nodes.N3)
                        .forEach(member ->
                                service.handleReport(LivenessSamples.report(member.id(), List.of(), List.of()))));
    }

    private Consumer<ScriptedForwarder.Inquired> answer = inquired -> {};
    private int answered;

    /** Lets time pass in steps, members answering what they were asked. */
    void passAnswering(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            pass(100);
            while (answered < forwarder.inquired().size()) {
                answer.accept(forwarder.inquired().get(answered));
                answered++;
            }
        }
    }

    List<Command> livenessCommands() {
        return log.entries().stream()
                .filter(each ->
                        each instanceof ExpireBroker || each instanceof FenceBroker || each instanceof UnfenceBroker)
                .toList();
    }

    double count(Transition transition) {
        return registry.get("raftns.transitions")
                .tag("transition", transition.name().toLowerCase(Locale.ROOT))
                .counter()
                .count();
    }
}
