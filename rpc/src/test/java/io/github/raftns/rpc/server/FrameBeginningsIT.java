package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.testing.RawFrame;
import io.github.raftns.rpc.testing.RawPeer;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Large requests that a handler answers by their beginning, over real sockets. */
class FrameBeginningsIT {

    private static final int SKIPPED = 7_001;
    private static final int READ = 7_002;
    private static final int FAULTY = 7_003;
    private static final int LARGE = 1_700_000;
    private static final int BEGINNING = 20_000;

    private final EventLoops loops = EventLoops.start("frame-beginnings", 1);
    private final List<Ending> endings = new CopyOnWriteArrayList<>();
    private RpcServer server;
    private RawPeer peer;

    /** Answers with the length of the body. */
    private final class Measuring implements RequestHandler {

        @Override
        public void handle(Call call) {
            answer(call, 0);
        }

        @Override
        public boolean handleBeginning(Call call, int missingBytes) {
            if (call.header().code() == FAULTY) {
                throw new IllegalStateException("planted");
            }
            if (call.header().code() == SKIPPED) {
                answer(call, missingBytes);
                return true;
            }
            return false;
        }

        private void answer(Call call, int missingBytes) {
            call.reply(Response.ok(
                    EncodedBody.utf8(Integer.toString(call.asSent().body().length() + missingBytes))));
        }

        @Override
        public void closed(Peer gone, Ending ending) {
            endings.add(ending);
        }
    }

    @AfterEach
    void close() throws Exception {
        peer.close();
        server.close();
        loops.close();
    }

    @ParameterizedTest
    @EnumSource(TlsMode.class)
    void theAnswerComesBeforeTheRestAndTheNextRequestIsFoundBehindIt(TlsMode mode) throws Exception {
        connect(mode);
        byte[] rest = sendBeginning(SKIPPED);
        assertAnswer(LARGE);

        peer.send(rest);
        peer.send(frame(READ, 3));

        assertAnswer(3);
    }

    @ParameterizedTest
    @CsvSource({"DISABLED,1", "DISABLED,2", "DISABLED,3", "ENFORCING,4"})
    void eachRequestIsAnsweredOnceHoweverTheBytesAreCut(TlsMode mode, long seed) throws Exception {
        connect(mode);
        Random random = new Random(seed);
        List<Integer> lengths = new ArrayList<>();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < 60; i++) {
            lengths.add(random.nextInt(List.of(100, 100_000, LARGE).get(random.nextInt(3))));
            all.write(frame(random.nextBoolean() ? SKIPPED : READ, lengths.get(i)));
        }
        byte[] bytes = all.toByteArray();

        for (int at = 0; at < bytes.length; ) {
            int end = Math.min(bytes.length, at + 1 + random.nextInt(1 << random.nextInt(21)));
            peer.send(Arrays.copyOfRange(bytes, at, end));
            at = end;
        }

        for (int length : lengths) {
            assertAnswer(length);
        }
    }

    @Test
    void declinedBeginningsDoNotCountAsUnanswered() throws Exception {
        connect(TlsMode.DISABLED);
        byte[] frame = frame(READ, 100_000);

        for (int i = 0; i <= ServerLimits.defaults().inFlightMax(); i++) {
            peer.send(frame);
            assertAnswer(100_000);
        }
    }

    @Test
    void aFaultOfTheHandlerCostsThatRequestAlone() throws Exception {
        connect(TlsMode.DISABLED);
        byte[] rest = sendBeginning(FAULTY);
        assertThat(peer.read().headerText()).contains("\"code\":1,");

        peer.send(rest);
        peer.send(frame(READ, 3));

        assertAnswer(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPeerThatEndsInTheRestIsNoticed(boolean resets) throws Exception {
        connect(TlsMode.DISABLED);
        byte[] rest = sendBeginning(SKIPPED);
        assertAnswer(LARGE);
        peer.send(Arrays.copyOf(rest, rest.length / 2));

        if (resets) {
            peer.reset();
        } else {
            peer.hangUp();
        }

        await().untilAsserted(() -> assertThat(endings).containsExactly(new Ending(true)));
    }

    /** And sends one large frame, as only what may be a repeat is shown by its beginning. */
    private void connect(TlsMode mode) throws Exception {
        server = LargeFramesIT.server(mode, new Measuring(), loops);
        peer = LargeFramesIT.peer(server, mode);
        peer.send(frame(READ, LARGE));
        assertAnswer(LARGE);
    }

    /** Returns the rest. */
    private byte[] sendBeginning(int code) throws Exception {
        byte[] frame = frame(code, LARGE);
        peer.send(Arrays.copyOf(frame, BEGINNING));
        return Arrays.copyOfRange(frame, BEGINNING, frame.length);
    }

    private static byte[] frame(int code, int bodyBytes) {
        return RawFrame.request(code, 1, 0, "{}", "b".repeat(bodyBytes)).bytes();
    }

    private void assertAnswer(int bodyBytes) throws Exception {
        assertThat(peer.read().bodyText()).isEqualTo(Integer.toString(bodyBytes));
    }
}
