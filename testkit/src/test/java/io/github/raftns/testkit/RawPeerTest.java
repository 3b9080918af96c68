package io.github.raftns.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RawPeerTest {
    @Test
    void aBinaryHeaderHasRocketMqsLayout() {
        RawFrame frame = RawFrame.of(RawFrame.BINARY, 105, 479, 7, RawFrame.ONEWAY, Map.of("k", "é"), new byte[] {9});

        String expected = "00000023 0100001e 0069 00 01df 00000007 00000002 00000000 00000009 0001 6b 00000002 c3a9 09";
        assertThat(HexFormat.of().formatHex(frame.bytes())).isEqualTo(expected.replace(" ", ""));
        assertThat(frame)
                .extracting(RawFrame::code, RawFrame::opaque, RawFrame::expectsReply)
                .containsExactly(105, 7, false);
        assertThat(frame.binaryFields()).isEqualTo(Map.of("k", UTF_8.encode("é")));
    }

    @Test
    void aJsonHeaderEscapesItsFields() {
        RawFrame frame = RawFrame.of(RawFrame.JSON, 105, 479, 7, 0, Map.of("k", "\"opaque\":1\n"), new byte[0]);

        assertThat(frame.headerText()).contains("{\"k\":\"\\\"opaque\\\":1\\u000a\"}");
        assertThat(frame.opaque()).isEqualTo(7);
    }

    @Test
    void aPeerAnswersProbesUntilItsReplyComesAndRefusesATruncatedFrame() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RawPeer client = RawPeer.connect(listener.getLocalPort());
                RawPeer server = new RawPeer(listener.accept())) {
            RawFrame probe = RawFrame.request(46, 2, 0, "{}", "body");
            server.send(RawFrame.request(905, 1, RawFrame.ONEWAY, "{}", ""), probe, probe.reply(17));

            assertThat(client.readReply().code()).isEqualTo(17);
            assertThat(server.read())
                    .extracting(RawFrame::code, RawFrame::opaque)
                    .containsExactly(3, 2);

            server.send(Arrays.copyOf(probe.bytes(), probe.bytes().length - 1));
            server.hangUp();
            assertThatThrownBy(client::read).isInstanceOf(EOFException.class);
        }
    }
}
