package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.Language;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeaderLanguageTest {
    @ParameterizedTest
    @CsvSource({"\"JAVA\", JAVA", "\"RUST\", RUST", "\"COBOL\", OTHER", "\"\", OTHER", "null, OTHER", "[1], OTHER"})
    void bothJsonParsersReadTheLanguageAndRefuseNone(String value, Language expected) throws FrameException {
        byte[] text = ("{\"language\":" + value + ",\"code\":105}").getBytes(StandardCharsets.UTF_8);
        JsonHeader parser = new JsonHeader(1);

        assertThat(parser.decode(Unpooled.wrappedBuffer(text), text.length).language())
                .isEqualTo(expected);
        assertThat(parser.any(text, 0, text.length).language()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, JAVA", "1, CPP", "9, GO", "13, NODE_JS", "14, OTHER", "-1, OTHER"})
    void aBinaryHeaderHasTheNumberOfTheLanguage(byte number, Language expected) throws FrameException {
        byte[] header = new byte[21];
        header[2] = number;

        assertThat(new BinaryHeader(1).decode(Unpooled.wrappedBuffer(header)).language())
                .isEqualTo(expected);
    }
}
