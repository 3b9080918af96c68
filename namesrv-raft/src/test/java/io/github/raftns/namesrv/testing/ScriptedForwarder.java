package io.github.raftns.namesrv.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fakes forwarding to the leader, with replies that the test supplies. For one thread. */
public final class ScriptedForwarder implements Forwarder {
    /** @param timeout what the sender would wait */
    public record Forwarded(Member leader, LeaderRequest intent, Duration timeout, CompletableFuture<Outcome> word) {
        /** Returns the request without the log indexes after which it was sent. */
        public LeaderRequest undated() {
            return intent instanceof LeaderRequest.Register register
                    ? new LeaderRequest.Register(
                            register.registration(),
                            register.base(),
                            new Arrival(
                                    register.arrival().newConnection(),
                                    register.arrival().nativeBroker(),
                                    register.arrival().endedDeletions()))
                    : intent;
        }
    }

    /** @param word to be completed by the test */
    public record Reported(Member leader, HeartbeatReport signs, CompletableFuture<HeartbeatReportResult> word) {
        /** Returns the report's disconnects, after asserting that all of them count. */
        public List<HeartbeatReport.Entry> disconnects() {
            assertThat(signs.getUncountedDisconnectsList()).isEmpty();
            return signs.getDisconnectsList();
        }
    }

    /** @param word to be completed by the test */
    public record Inquired(
            Member member, LivenessQuery inquiry, Duration timeout, CompletableFuture<Optional<LivenessReply>> word) {
        /** Nobody was heard, nobody is connected, and nobody answers. */
        public LivenessReply nothingKnown() {
            return LivenessSamples.replyTo(inquiry, member.id(), -1, 0, false);
        }
    }

    private final List<Inquired> inquired = new ArrayList<>();
    private final List<Forwarded> forwarded = new ArrayList<>();
    private boolean failing;
    private boolean delaysQueries;
    private final List<Reported> reported = new ArrayList<>();

    public List<Forwarded> forwarded() {
        return forwarded;
    }

    public List<Reported> reported() {
        return reported;
    }

    public List<Inquired> inquired() {
        return inquired;
    }

    /** Whether members' answers wait for the test; else every member knows nothing of anybody. */
    public void delayQueries(boolean now) {
        delaysQueries = now;
    }

    /** Whether it throws instead of taking anything. */
    public void failing(boolean now) {
        failing = now;
    }

    @Override
    public CompletionStage<Outcome> forward(Member leader, LeaderRequest request, Duration timeout) {
        Forwarded next = new Forwarded(leader, request, timeout, new CompletableFuture<>());
        forwarded.add(next);
        return next.word();
    }

    @Override
    public CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout) {
        if (failing) {
            throw new IllegalStateException("failing");
        }
        Reported next = new Reported(leader, report, new CompletableFuture<>());
        reported.add(next);
        return next.word();
    }

    @Override
    public CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout) {
        Inquired next = new Inquired(member, query, timeout, new CompletableFuture<>());
        inquired.add(next);
        if (!delaysQueries) {
            next.word().complete(Optional.of(next.nothingKnown()));
        }
        return next.word();
    }
}
