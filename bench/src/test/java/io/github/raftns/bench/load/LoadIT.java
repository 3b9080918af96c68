package io.github.raftns.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the benchmarks' load generator against a scripted server on a real socket. */
@Timeout(60)
final class LoadIT {
    private static final Duration MOMENT = Duration.ofMillis(20);

    private final EventLoops loops = EventLoops.start("load-test", 1);
    private final ConcurrentLinkedQueue<Object> asked = new ConcurrentLinkedQueue<>();
    private RpcServer server;

    @AfterEach
    void close() {
        server.close();
        loops.close();
    }

    @ParameterizedTest
    @EnumSource
    void everyRequestIsAskedAsWrittenAndEveryAnswerIsCounted(HeaderForm form) throws Exception {
        // a body that comes in many reads
        EncodedBody large = EncodedBody.owning(new byte[300_000]);
        Load load = connect(2, call -> {
            asked.add(((LookupRouteRequest) call.request()).topic().value());
            call.reply(Response.ok(large));
        });
        try (load) {
            LoadResult result =
                    load.closed(Frames.of(form, lookups("a", "b", "c")).sources(2), 3, MOMENT);

            assertThat(result.answers()).isEqualTo(asked.size()).isGreaterThanOrEqualTo(6);
            assertThat(result.micros().getTotalCount()).isEqualTo(result.answers());
            assertThat(result.failures()).isZero();
            assertThat(new TreeSet<>(asked)).hasToString("[a, b, c]");
        }
    }

    @ParameterizedTest
    @EnumSource
    void refusalsAreCountedAsFailures(HeaderForm form) throws Exception {
        AtomicInteger count = new AtomicInteger();
        Load load = connect(
                1,
                call -> call.reply(
                        count.incrementAndGet() % 2 == 0
                                ? Response.ok()
                                : Response.error(ResponseCode.TOPIC_NOT_EXIST, "no \"code\":0 here")));
        try (load) {
            LoadResult result = load.closed(Frames.of(form, lookups("a")).sources(1), 2, Duration.ZERO);

            assertThat(result.answers()).isEqualTo(2);
            assertThat(result.failures()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void largeBodiesThatConnectionsShareArriveWholeAmongSmallOnes(HeaderForm form) throws Exception {
        List<OutgoingRequest> tables = List.of(
                BrokerTable.of(0, "large", 1_000).registration(),
                BrokerTable.of(1, "small", 2).registration());
        Load load = connect(2, call -> {
            asked.add(StandardCharsets.UTF_8
                    .decode(((RegisterBrokerRequest) call.request()).body())
                    .toString());
            call.reply(Response.ok());
        });
        try (load) {
            load.closed(Frames.of(form, tables).sources(2), 4, Duration.ZERO);
        }

        for (OutgoingRequest table : tables) {
            String body = new String(table.body().toByteArray(), StandardCharsets.UTF_8);
            assertThat(asked.stream().filter(body::equals).count()).isEqualTo(4);
        }
    }

    @Test
    void questionsOfTheServerAreAnsweredAndNotCounted() throws Exception {
        Load load = connect(
                1,
                call -> call.peer()
                        .ask(OutgoingRequest.probe(), Duration.ofSeconds(20))
                        .thenAccept(answer -> {
                            asked.add(answer);
                            call.reply(Response.ok());
                        }));
        try (load) {
            LoadResult result =
                    load.closed(Frames.of(HeaderForm.JSON, lookups("a")).sources(1), 1, Duration.ZERO);

            assertThat(asked).containsExactly(PeerAnswer.ANSWERED);
            assertThat(result.answers()).isEqualTo(1);
            assertThat(result.failures()).isZero();
        }
    }

    @Test
    void aStallIsPaidForByAllThatWasDueMeanwhile() throws Exception {
        // the first answer is delayed until the last request of the run is due, and all others with it
        int due = 200;
        List<Call> held = new ArrayList<>();
        Load load = connect(4, call -> {
            held.add(call);
            if (held.size() == due) {
                held.forEach(each -> each.reply(Response.ok()));
            }
        });
        try (load) {
            Duration time = Duration.ofMillis(400);
            LoadResult result =
                    load.open(Frames.of(HeaderForm.JSON, lookups("a")).sources(4), 500, time);

            assertThat(result.answers()).isEqualTo(due);
            // request number i was due at i * 2 ms, all are answered after the last one: half wait for half of the run
            assertThat(result.micros().getValueAtPercentile(50)).isGreaterThan(190_000);
            assertThat(result.micros().getMaxValue()).isGreaterThan(390_000);
            // it was paid for by waiting for answers: what was due was sent all the same
            assertThat(result.late().getTotalCount()).isEqualTo(due);
            assertThat(result.late().getValueAtPercentile(50))
                    .isLessThan(result.micros().getValueAtPercentile(50));
        }
    }

    @Test
    void aRefusedRequestIsRepeatedUntilItIsAccepted() throws Exception {
        AtomicInteger count = new AtomicInteger();
        Load load = connect(
                3,
                call -> call.reply(
                        count.incrementAndGet() == 2
                                ? Response.error(ResponseCode.SYSTEM_BUSY, "later")
                                : Response.ok()));
        try (load) {
            LoadResult result =
                    load.untilAccepted(Frames.of(HeaderForm.JSON, lookups("a")).sources(3), MOMENT);

            assertThat(count).hasValue(4);
            assertThat(result.answers()).isEqualTo(4);
            assertThat(result.failures()).isEqualTo(1);
        }
    }

    @Test
    void aFloodCountsRefusalsAndClosedConnectionsAndEndsWhenAllAreAccepted() throws Exception {
        AtomicInteger count = new AtomicInteger();
        Load load = connect(3, call -> {
            switch (count.incrementAndGet()) {
                case 1 -> call.reply(Response.error(ResponseCode.SYSTEM_BUSY, "later"));
                case 2 -> call.closeInstead();
                default -> call.reply(Response.ok());
            }
        });
        try (load) {
            FloodResult result = flood(load, 3, Duration.ofSeconds(30), Duration.ofSeconds(40));

            assertThat(result.finished()).isTrue();
            assertThat(result.refusals()).isEqualTo(2);
            assertThat(result.timeouts()).isZero();
        }
    }

    @Test
    void aFloodThatGetsNoAnswersCountsTimeoutsAndIsGivenUp() throws Exception {
        Load load = connect(2, asked::add);
        try (load) {
            FloodResult result = flood(load, 2, MOMENT.dividedBy(2), MOMENT.multipliedBy(3));

            assertThat(result.finished()).isFalse();
            assertThat(result.timeouts()).isGreaterThanOrEqualTo(2);
        }
    }

    private static FloodResult flood(Load load, int brokers, Duration timeout, Duration limit)
            throws InterruptedException {
        return load.flood(
                Frames.of(BrokerTable.lookup("a")).sources(brokers),
                new FloodTiming(MOMENT, timeout, limit),
                new CompletableFuture<>());
    }

    @Test
    void aRateIsKeptUntilSomethingElseEnds() throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        AtomicInteger count = new AtomicInteger();
        Load load = connect(2, call -> {
            call.reply(Response.ok());
            if (count.incrementAndGet() == 50) {
                end.complete(null);
            }
        });
        try (load) {
            LoadResult result =
                    load.openUntil(end, Frames.of(HeaderForm.JSON, lookups("a")).sources(2), 1_000);

            assertThat(result.answers()).isEqualTo(count.get()).isGreaterThanOrEqualTo(50);
        }
    }

    @Test
    void aChangingBrokerChangesItsVersionAndOneTopicEachTime() throws Exception {
        Load load = connect(1, call -> {
            RegisterBrokerRequest request = (RegisterBrokerRequest) call.request();
            asked.add(StandardCharsets.UTF_8.decode(request.body()).toString());
            call.reply(Response.ok());
        });
        BrokerTable table = BrokerTable.of(0, "t", 3);
        try (load) {
            List<RequestSource> source = List.of(new ChangingBroker(table));
            load.closed(source, 2, Duration.ZERO);

            String first = new String(table.registration().body().toByteArray(), StandardCharsets.UTF_8);
            String changed = first.replace(
                            "\"counter\":0,\"stateVersion\":0,\"timestamp\":1",
                            "\"counter\":1,\"stateVersion\":0,\"timestamp\":1")
                    .replaceFirst("\"readQueueNums\":8", "\"readQueueNums\":9")
                    .replaceFirst("\"writeQueueNums\":8", "\"writeQueueNums\":9");
            assertThat(changed).isNotEqualTo(first).contains("t-000002");
            assertThat(asked).hasSize(2).first().isEqualTo(changed);
        }
    }

    @Test
    void aServerThatClosesEndsTheRunWithTheReason() throws Exception {
        Load load = connect(1, Call::closeInstead);
        try (load) {
            assertThatThrownBy(() ->
                            load.closed(Frames.of(HeaderForm.JSON, lookups("a")).sources(1), 1, MOMENT))
                    .hasRootCauseMessage("the server closed a connection");
        }
    }

    @Test
    void aConnectionThatWasLostBeforeARunEndsThatRunToo() throws Exception {
        List<RequestSource> source = Frames.of(HeaderForm.JSON, lookups("a")).sources(1);
        try (Load load = connect(1, Call::closeInstead)) {
            assertThatThrownBy(() -> load.closed(source, 1, MOMENT))
                    .hasRootCauseMessage("the server closed a connection");

            assertThatThrownBy(() -> load.closed(source, 1, MOMENT))
                    .hasRootCauseMessage("the server closed a connection");
            assertThatThrownBy(() -> load.open(source, 1_000, MOMENT))
                    .hasRootCauseMessage("the server closed a connection");
            assertThatThrownBy(() -> load.untilAccepted(source, MOMENT))
                    .hasRootCauseMessage("the server closed a connection");
        }
    }

    private Load connect(int connections, RequestHandler handler) throws IOException, InterruptedException {
        server = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler, ServerLimits.defaults(), loops);
        return Load.connect(new HostPort("127.0.0.1", server.port()), connections);
    }

    private static List<OutgoingRequest> lookups(String... topics) {
        return List.of(topics).stream().map(topic -> BrokerTable.lookup(topic)).toList();
    }
}
