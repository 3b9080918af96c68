package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.CapturedLog;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RpcServerProxyIT {
    /** The twelve bytes that begin a header of version 2. */
    private static final String V2 = "0d0a0d0a000d0a515549540a";

    private static EventLoops loops;

    private final RecordingHandler handler = new RecordingHandler();
    private final CapturedLog log = new CapturedLog(ServerConnection.class);
    private RpcServer server;

    @BeforeAll
    static void startLoops() {
        loops = EventLoops.start("proxy-test", 1);
    }

    @AfterAll
    static void closeLoops() {
        loops.close();
    }

    @BeforeEach
    void start() throws IOException {
        handler.inlineReply = Response.ok();
        server = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler, ServerLimits.defaults(), loops);
    }

    @AfterEach
    void closeServer() {
        server.close();
        log.close();
    }

    @Test
    void aHeaderOfVersion1NamesThePeer() throws IOException {
        assertThat(remoteAddressAfter(text("PROXY TCP4 203.0.113.7 198.51.100.2 5555 9876\r\n")))
                .startsWith("203.0.113.7:5555 via 127.0.0.1:");
    }

    @Test
    void aHeaderOfVersion1MayNameAnIpv6Address() throws IOException {
        assertThat(remoteAddressAfter(text("PROXY TCP6 2001:db8::7 2001:db8::1 5555 9876\r\n")))
                .startsWith("[2001:db8::7]:5555 via 127.0.0.1:");
    }

    @Test
    void aHeaderOfVersion2NamesThePeer() throws IOException {
        assertThat(remoteAddressAfter(hex(V2 + "2111000ccb007107c633640215b32694")))
                .startsWith("203.0.113.7:5555 via 127.0.0.1:");
    }

    @Test
    void extensionsOfVersion2AreSkipped() throws IOException {
        assertThat(remoteAddressAfter(hex(V2 + "21110013cb007107c633640215b32694" + "ea000461626364")))
                .startsWith("203.0.113.7:5555 via 127.0.0.1:");
    }

    @Test
    void aHeaderThatTricklesInIsReadToo() throws IOException {
        byte[] header = hex(V2 + "2111000ccb007107c633640215b32694");
        try (RawPeer peer = RawPeer.connect(server.port())) {
            for (byte one : header) {
                peer.send(new byte[] {one});
            }
            peer.send(lookup(1));
            assertThat(peer.read().headerText()).contains("\"opaque\":1,");
        }
        assertThat(handler.calls.get(0).peer().remoteAddress()).startsWith("203.0.113.7:5555 via ");
        assertThat(handler.calls.get(0).peer().isLocal())
                .as("a relayed caller is not local")
                .isFalse();
    }

    @Test
    void aProxyThatSpeaksForItselfKeepsItsAddress() throws IOException {
        assertThat(remoteAddressAfter(hex(V2 + "20000000"))).startsWith("127.0.0.1:");
        assertThat(remoteAddressAfter(text("PROXY UNKNOWN\r\n"))).startsWith("127.0.0.1:");
    }

    @Test
    void thePathOfAUnixSocketIsNotTakenForAnAddress() throws IOException {
        byte[] paths = new byte[216];
        Arrays.fill(paths, (byte) '\n');
        assertThat(remoteAddressAfter(join(hex(V2 + "213100d8"), paths))).startsWith("127.0.0.1:");
    }

    @Test
    void aFrameShorterThanWhatTellsAHeaderIsServedAtOnce() throws IOException {
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(RawFrame.json("{}"));
            assertThat(peer.read().headerText()).contains("\"code\":0");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PROXY TCP4 203.0.113.7 198.51.100.2 5555\r\n",
                "PROXY TCP4 203.0.113.700 198.51.100.2 5555 9876\r\n",
                "PROXY TCP4 203.0.113.7 198.51.100.2 5555 99999\r\n",
                "PROXY TCP4 a b c d\r\n",
                "PROXY \nforged line\n 203.0.113.7 198.51.100.2 5555 9876\r\n",
                "PROXY TCP9 203.0.113.7 198.51.100.2 5555 9876\r\n"
            })
    void aBadHeaderOfVersion1ClosesTheConnectionWithOneLine(String header) throws IOException {
        assertRefused(text(header));
    }

    @Test
    void aHeaderOfVersion1WithoutEndIsNotReadForEver() throws IOException {
        assertRefused(text("PROXY TCP4 " + "1".repeat(200)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3111000ccb007107c633640215b32694", // version 3
                "2f11000ccb007107c633640215b32694", // an unknown command
                "21110004cb007107", // addresses cut off
                "21110013cb007107c633640215b32694eaffff61626364" // an extension longer than the header
            })
    void aBadHeaderOfVersion2ClosesTheConnectionWithOneLine(String rest) throws IOException {
        assertRefused(hex(V2 + rest));
    }

    @Test
    void aHeaderOfVersion2ThatGoesOnAndOnIsRefusedBeforeItsEnd() throws IOException {
        assertRefused(join(hex(V2 + "2111ffffcb007107c633640215b32694"), new byte[5_000]));
    }

    @Test
    void theMessageSaysWhatIsWrongWithTheHeader() throws IOException {
        assertRefused(text("PROXY TCP4 203.0.113.7 198.51.100.2 5555 99999\r\n"));
        assertThat(log.messages().get(0))
                .contains(
                        "version 1 that cannot be read: invalid port: 99999 (expected: 1 ~ 65535); expected PROXY and TCP4");
    }

    /** Of the lengths of frames only those from 208 MiB begin with a carriage return. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0d0a0d0a" + "00000002" + "7b7d" + "0000", // as long as a header says, but a JSON header
                "0d0a0d0a" + "000d0a51" + "7b202020", // a header length as well; a brace follows it
                "0d000000" + "00000002" + "7b7d" + "0000"
            })
    void aHugeFrameThatBeginsAsAHeaderIsAFrame(String begin) {
        List<ByteBuf> passed = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new ProxyDetector(null));

        for (byte one : hex(begin)) {
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {one}));
        }
        for (ByteBuf bytes = channel.readInbound(); bytes != null; bytes = channel.readInbound()) {
            passed.add(bytes);
        }

        assertThat(ByteBufUtil.hexDump(Unpooled.wrappedBuffer(passed.toArray(new ByteBuf[0]))))
                .isEqualTo(begin);
        assertThat(channel.pipeline().get(ProxyDetector.class)).isNull();
    }

    @Test
    void aSecondHeaderIsABadFrame() throws IOException {
        byte[] header = text("PROXY TCP4 203.0.113.7 198.51.100.2 5555 9876\r\n");
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(join(header, header));
            assertThat(peer.readsEnd()).isTrue();
        }
        await().until(() -> !log.messages().isEmpty());
        assertThat(log.messages()).hasSize(1);
        assertThat(log.messages().get(0))
                .startsWith("closing connection from 203.0.113.7:5555 via 127.0.0.1:")
                .contains("frame refused");
    }

    private String remoteAddressAfter(byte[] header) throws IOException {
        handler.calls.clear();
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(join(header, lookup(1).bytes()));
            assertThat(peer.read().headerText()).contains("\"opaque\":1,");
        }
        return handler.calls.get(0).peer().remoteAddress();
    }

    private void assertRefused(byte[] header) throws IOException {
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(header);
            assertThat(peer.readsEnd()).isTrue();
        }
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(false);
        assertThat(handler.calls).isEmpty();
        assertThat(log.messages()).hasSize(1);
        assertThat(log.messages().get(0))
                .contains("begins with a PROXY header of version ", " that cannot be read", "; expected ")
                .doesNotContain("\n", "\r", "Exception", "io.netty", "java.", "null");
    }

    private static RawFrame lookup(int opaque) {
        return RawFrame.request(105, opaque, 0, "{\"topic\":\"T\"}", "");
    }

    private static byte[] text(String header) {
        return header.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] hex(String dump) {
        return ByteBufUtil.decodeHexDump(dump);
    }

    private static byte[] join(byte[] one, byte[] other) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(one);
        all.writeBytes(other);
        return all.toByteArray();
    }
}
