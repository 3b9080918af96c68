package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.brokerOf;
import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.epochOf;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers the leader's {@link LivenessQuery} on any member, from the heartbeats and channels that this node has and
 * from the probes that the query asks for. Thread-safe; never blocks.
 */
final class LivenessQueryResponder implements LivenessQueryHandler {
    private final LivenessService.Ports ports;
    private final Duration probeTimeout;
    private final ReachabilityTracker reachability;
    private final BrokerChannels channels;
    private final HeartbeatBuffer heartbeats;

    LivenessQueryResponder(
            LivenessService.Ports ports,
            Duration probeTimeout,
            ReachabilityTracker reachability,
            BrokerChannels channels,
            HeartbeatBuffer heartbeats) {
        this.ports = ports;
        this.probeTimeout = probeTimeout;
        this.reachability = reachability;
        this.channels = channels;
        this.heartbeats = heartbeats;
    }

    @Override
    public CompletionStage<LivenessReply> handleQuery(LivenessQuery query) {
        Map<LivenessQuery.Suspect, CompletableFuture<ProbeResult>> answers = new LinkedHashMap<>();
        for (LivenessQuery.Suspect suspect : query.getSuspectsList()) {
            probe(suspect).ifPresent(answer -> answers.put(suspect, answer.toCompletableFuture()));
        }
        // Build all observations when the last probe has ended, or the ages in the earlier ones would be out of date.
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> LivenessReply.newBuilder()
                        .setFrom(ports.self().value())
                        .addAllObservations(answers.entrySet().stream()
                                .flatMap(each -> observation(
                                        each.getKey(), each.getValue().join())
                                        .stream())
                                .toList())
                        .build());
    }

    /** Returns empty if this node cannot tell, because it has not applied the registration or has removed it. */
    private Optional<CompletionStage<ProbeResult>> probe(LivenessQuery.Suspect suspect) {
        BrokerKey broker = brokerOf(suspect.getRegistration());
        Epoch epoch = epochOf(suspect.getRegistration());
        if (suspect.hasFormerProcessAt() && epoch.equals(Epoch.NONE)) {
            return Optional.of(
                    channels.askProcess(broker, new BrokerAddress(suspect.getFormerProcessAt()), probeTimeout)
                            .thenApply(LivenessQueryResponder::answerOrSilence));
        }
        heartbeats.suspect(broker, epoch, ports.clock().nanoTime());
        if (suspect.hasFormerProcessAt()) {
            return Optional.of(
                    channels.ask(broker, epoch, probeTimeout).thenApply(LivenessQueryResponder::answerOrSilence));
        }
        if (!suspect.getDial()) {
            return Optional.of(CompletableFuture.completedStage(ProbeResult.SILENT));
        }
        return ports.directory()
                .find(broker)
                .filter(found -> found.epoch().equals(epoch))
                .map(this::probeOnAllPaths);
    }

    private static ProbeResult answerOrSilence(ChannelProbe.Result asked) {
        return asked == ChannelProbe.Result.ANSWERED ? ProbeResult.ANSWERED : ProbeResult.SILENT;
    }

    /** Probes the broker's address and its channels. An answer on a channel overrides the result at the address. */
    private CompletionStage<ProbeResult> probeOnAllPaths(BrokerDirectory.Registered broker) {
        return ports.prober()
                .ask(broker.address(), probeTimeout)
                .thenApply(dialled -> reachability.interpret(broker, dialled))
                .thenCombine(
                        channels.ask(broker.broker(), broker.epoch(), probeTimeout),
                        (dialled, asked) -> asked == ChannelProbe.Result.ANSWERED || isHeardOnlyAtControllerPort(broker)
                                ? ProbeResult.ANSWERED
                                : dialled);
    }

    /**
     * After a proxy has closed its connections, a replica behind a firewall cannot be probed until it next registers. Its
     * requests at the controller port then count as an answer, or a master that stays elected would leave the routes.
     */
    private boolean isHeardOnlyAtControllerPort(BrokerDirectory.Registered broker) {
        return channels.open(broker.broker(), broker.epoch()) == 0
                && !ports.proven().hasAnsweredSinceStart(broker.address())
                && ports.contacts()
                        .getsControllerHeartbeatsFrom(
                                new BrokerSender(broker.broker().name(), broker.address()));
    }

    /**
     * What this node knows at the time of its reply. Empty if that would be "no channel and no answer" while this node
     * lagged and may have missed the answer.
     */
    private Optional<LivenessReply.Observation> observation(LivenessQuery.Suspect suspect, ProbeResult asked) {
        BrokerKey broker = brokerOf(suspect.getRegistration());
        Epoch epoch = epochOf(suspect.getRegistration());
        int open = channels.open(broker, epoch);
        if (asked == ProbeResult.INCONCLUSIVE && open == 0) {
            return Optional.empty();
        }
        long now = ports.clock().nanoTime();
        LivenessReply.Observation.Builder observation = LivenessReply.Observation.newBuilder()
                .setRegistration(suspect.getRegistration())
                .setChannels(open)
                .setAnswers(asked.isAnswer());
        heartbeats
                .latest(broker, epoch)
                .ifPresent(contact -> observation
                        .setContactAgeMillis(contact.ageMillis(now))
                        .setContactAgeMaxMillis(contact.maxAgeMillis(now)));
        return Optional.of(observation.build());
    }
}
