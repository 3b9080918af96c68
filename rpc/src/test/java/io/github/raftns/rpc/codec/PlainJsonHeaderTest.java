package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.Headers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainJsonHeaderTest {
    private static final int FIELDS_MAX = 64;

    /** As clients and brokers of both lines send them. */
    private static final List<String> SENT = List.of(
            "{\"code\":105,\"extFields\":{\"topic\":\"TopicTest\"},\"flag\":0,\"language\":\"JAVA\",\"opaque\":12,"
                    + "\"serializeTypeCurrentRPC\":\"JSON\",\"version\":399}",
            "{\"code\":105,\"extFields\":{\"acceptStandardJsonOnly\":\"true\",\"topic\":\"%RETRY%group\"},\"flag\":0,"
                    + "\"language\":\"JAVA\",\"opaque\":-2147483648,\"serializeTypeCurrentRPC\":\"JSON\",\"version\":479}",
            "{\"code\":0,\"extFields\":{},\"flag\":1,\"language\":\"JAVA\",\"opaque\":2147483647,\"remark\":\"\","
                    + "\"serializeTypeCurrentRPC\":\"JSON\",\"version\":0}",
            CapturedRegistration.HEADER);

    @Test
    void theFastParserReadsTheHeadersOfRealPeers() throws FrameException {
        for (String header : SENT) {
            assertThat(described(plain(header))).as(header).isEqualTo(described(any(header)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{\"code\":105",
                "{\"code\":105}}",
                "{\"code\":\"105\"}",
                "{\"code\":105.5}",
                "{\"code\":0105}",
                "{\"code\":2147483648}",
                "{\"code\":-}",
                "{ \"code\":105}",
                "{\"code\":105,}",
                "{\"unknown\":1}",
                "{\"remark\":null}",
                "{\"remark\":\"\\n\"}",
                "{\"remark\":\"ü\"}",
                "{\"extFields\":null}",
                "{\"extFields\":{\"topic\":1}}",
                "{code:105}"
            })
    void anythingElseIsLeftToTheOther(String header) throws FrameException {
        assertThat(plain(header)).isNull();
    }

    @Property(tries = 2_000)
    void theFastParserAgreesWithTheFullParserOnMutatedHeaders(
            @ForAll @IntRange(max = 3) int which,
            @ForAll @IntRange(max = 400) int where,
            @ForAll byte put,
            @ForAll @IntRange(max = 3) int instead)
            throws FrameException {
        byte[] sent = SENT.get(which).getBytes(StandardCharsets.UTF_8);
        int at = where % sent.length;
        byte[] changed = Arrays.copyOf(sent, sent.length + 1 - Math.min(instead, sent.length - at));
        changed[at] = put;
        int rest = at + Math.min(instead, sent.length - at);
        System.arraycopy(sent, rest, changed, at + 1, sent.length - rest);

        FrameHeader plain = PlainJsonHeader.read(changed, 0, changed.length, FIELDS_MAX);

        if (plain != null) {
            assertThat(described(plain))
                    .isEqualTo(described(new JsonHeader(FIELDS_MAX).any(changed, 0, changed.length)));
        }
    }

    private static FrameHeader plain(String header) throws FrameException {
        byte[] text = (" " + header).getBytes(StandardCharsets.UTF_8);
        return PlainJsonHeader.read(text, 1, text.length - 1, FIELDS_MAX);
    }

    private static FrameHeader any(String header) throws FrameException {
        byte[] text = header.getBytes(StandardCharsets.UTF_8);
        return new JsonHeader(FIELDS_MAX).any(text, 0, text.length);
    }

    private static List<Object> described(FrameHeader header) {
        assertThat(header).isNotNull();
        return Headers.values(header);
    }
}
