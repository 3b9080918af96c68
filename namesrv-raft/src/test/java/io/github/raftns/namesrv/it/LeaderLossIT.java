package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ResponseCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks writes and lookups while the leader is killed or cut off. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LeaderLossIT {
    private static final Duration MAX_STALENESS = Duration.ofSeconds(4);

    /** How long a registration waits through an election. */
    private static final Duration HOLD = Duration.ofSeconds(5);

    private static final int ELECTIONS_MAX = 3;

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of("raft.maxStaleness", MAX_STALENESS.toMillis() + "ms"));
    }

    @Test
    void whatWasAcknowledgedWhileTheLeaderWasKilledIsOnAllNodes() throws Exception {
        int old = cluster.leader();
        AtomicBoolean enough = new AtomicBoolean();
        List<Future<List<String>>> writers = new ArrayList<>();
        for (int node : cluster.numbers()) {
            Broker broker = cluster.broker("stream-" + node);
            writers.add(cluster.later(() -> acknowledged(broker, node, enough)));
        }
        long before = cluster.applied(old);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.applied(old) > before + 20);

        Future<Void> killing = cluster.later(() -> {
            cluster.kill(old);
            return null;
        });
        int successor = cluster.leaderOtherThan(old);
        long index = cluster.applied(successor);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.applied(successor) > index + 5);
        enough.set(true);
        killing.get();

        cluster.start(old);
        cluster.heal();
        cluster.stabilise();
        for (Future<List<String>> writer : writers) {
            List<String> topics = writer.get();
            assertThat(topics).isNotEmpty();
            topics.forEach(cluster::route);
        }
        cluster.healAndVerify();
    }

    /** Registers one topic more each time, until it is enough or the node is gone; returns those that were acknowledged. */
    private static List<String> acknowledged(Broker broker, int node, AtomicBoolean enough) {
        List<String> sent = new ArrayList<>();
        List<String> acknowledged = new ArrayList<>();
        try {
            while (!enough.get()) {
                sent.add(broker.name() + "-" + sent.size());
                IncomingResponse answer =
                        broker.withTopics(sent.toArray(String[]::new)).register(node);
                if (answer.isSuccess()) {
                    acknowledged.addAll(sent.subList(acknowledged.size(), sent.size()));
                }
            }
        } catch (IOException killed) {
            return acknowledged;
        }
        return acknowledged;
    }

    @Test
    void aRegistrationSentDuringAnElectionWaitsAndIsAcknowledged() throws Exception {
        // A busy machine may need longer than that wait for one election, but not for several in a row.
        int election = 1;
        while (!isAcknowledgedThroughAnElection(
                cluster.broker("held-" + election).withTopics("Held" + election))) {
            assertThat(election).as("elections that outlasted the hold").isLessThan(ELECTIONS_MAX);
            election++;
        }
        cluster.route("Held" + election);
        cluster.healAndVerify();
    }

    /** Cuts the leader off and registers with both survivors, neither of which may give up before the wait is over. */
    private boolean isAcknowledgedThroughAnElection(Broker broker) throws Exception {
        int old = cluster.leader();
        cluster.isolate(old);
        List<Future<Boolean>> held = new ArrayList<>();
        for (int node : cluster.others(old)) {
            held.add(cluster.later(() -> {
                long sent = cluster.nanoTime();
                IncomingResponse answer = broker.register(node);
                if (!answer.isSuccess()) {
                    assertThat(answer.code()).as(answer.remark()).isEqualTo(ResponseCode.SYSTEM_BUSY);
                    assertThat(Duration.ofNanos(cluster.nanoTime() - sent))
                            .as(answer.remark())
                            .isGreaterThanOrEqualTo(HOLD);
                }
                return answer.isSuccess();
            }));
        }
        boolean acknowledged = true;
        for (Future<Boolean> answer : held) {
            acknowledged &= answer.get();
        }
        assertThat(cluster.leaderOtherThan(old)).isIn(cluster.others(old));

        cluster.kill(old);
        cluster.start(old);
        cluster.stabilise();
        return acknowledged;
    }

    @Test
    void aLeaderInTheMinorityAcknowledgesNothingAndMisleadsNobody() throws Exception {
        Broker known = cluster.broker("known").withTopics("Known");
        assertThat(known.register(1).code()).isZero();
        cluster.stabilise();
        int old = cluster.leader();
        IncomingResponse before = cluster.lookup(old, "Known");

        cluster.isolate(old);
        Broker lost = cluster.broker("lost").withTopics("Lost");
        Future<IncomingResponse> minority = cluster.later(() -> lost.register(old));
        int successor = cluster.leaderOtherThan(old);
        Broker onward = cluster.broker("onward").withTopics("Onward");
        assertThat(onward.register(successor).code()).isZero();
        assertThat(cluster.knows(successor, "Onward")).isTrue();

        // Over HTTP, because the node closes its client connections once when it finds itself isolated.
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.counter(old, "raftns_isolated") == 1);
        assertThat(cluster.status(old).getLeaderAgeMillis()).isGreaterThanOrEqualTo(MAX_STALENESS.toMillis());
        List<CompletableFuture<IncomingResponse>> unsure = new ArrayList<>();
        for (HeaderForm form : HeaderForm.values()) {
            unsure.add(cluster.lookup(old, "Onward", form));
            unsure.add(cluster.lookup(old, "Nowhere", form));
        }
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> {
            assertThat(cluster.lookup(old, "Known").body()).isEqualTo(before.body());
            return minority.isDone() && unsure.stream().allMatch(CompletableFuture::isDone);
        });
        assertThat(minority.get().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        for (CompletableFuture<IncomingResponse> lookup : unsure) {
            assertThatThrownBy(lookup::join)
                    .isInstanceOf(CompletionException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            RpcException.class,
                            closed -> assertThat(closed.kind()).isEqualTo(RpcException.Kind.CLOSED));
        }

        cluster.heal();
        cluster.stabilise();
        cluster.route("Known");
        cluster.route("Onward");
        for (int node : cluster.numbers()) {
            assertThat(cluster.lookup(node, "Lost").code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
        }
        cluster.healAndVerify();
    }
}
