package io.github.raftns.rpc.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Creates JSON parsers that accept the non-standard JSON of RocketMQ peers. Peers use lenient parsers and writers, so
 * headers may have bare names and single quotes, and bodies bare (integer) names. Bodies may <em>not</em> have single
 * quotes: {@link RegistrationFingerprint} relies on a double quote inside a string being escaped.
 */
final class LenientJson {
    private static final StreamReadConstraints CONSTRAINTS = StreamReadConstraints.builder()
            .maxNestingDepth(64)
            .maxStringLength(1 << 20)
            .maxNameLength(1 << 20) // the name of a topic is also a key
            .build();

    private static final JsonFactory HEADER =
            factory().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

    private static final JsonFactory BODY = factory().build();

    /**
     * Names are not kept. In a registration they are topics, tens of thousands of them and all different; and the table that
     * would keep them is one for all peers, whose hash makes names collide for whoever wants it.
     */
    private static JsonFactoryBuilder factory() {
        return new JsonFactoryBuilder()
                .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .streamReadConstraints(CONSTRAINTS);
    }

    private LenientJson() {}

    /** A parser of a header, with the same encoding as a {@link #body}. */
    static JsonParser header(byte[] text, int from, int length) throws IOException {
        return HEADER.createParser(strict(new ByteArrayInputStream(text, from, length)));
    }

    /** A parser of a body, which is UTF-8 and nothing else: no guessing of encodings, no replacing of broken bytes. */
    static JsonParser body(InputStream input) throws IOException {
        return BODY.createParser(strict(input));
    }

    /** The same of what was decoded before: many short texts need no buffers of their own. */
    static JsonParser body(String text) throws IOException {
        return BODY.createParser(text);
    }

    private static Reader strict(InputStream input) {
        CharsetDecoder strict = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        return new InputStreamReader(input, strict);
    }
}
