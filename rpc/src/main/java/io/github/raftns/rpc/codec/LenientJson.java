package io.github.raftns.rpc.codec;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.json.JsonReadFeature;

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
     * Turns off Jackson's cache of field names. In a registration they are tens of thousands of distinct topics, and
     * all peers would share the cache, so one peer could fill it with names whose hashes collide.
     */
    static JsonFactoryBuilder factory() {
        return new JsonFactoryBuilder()
                .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
                .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
                .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                .streamReadConstraints(CONSTRAINTS);
    }

    private LenientJson() {}

    /** Returns a parser for a header, which must be valid UTF-8 like a {@link #body}. */
    static JsonParser header(byte[] text, int from, int length) {
        return HEADER.createParser(ObjectReadContext.empty(), strict(new ByteArrayInputStream(text, from, length)));
    }

    /** Returns a parser for a body in UTF-8. It neither guesses the encoding nor replaces malformed bytes. */
    static JsonParser body(InputStream input) {
        return BODY.createParser(ObjectReadContext.empty(), strict(input));
    }

    /** Returns a parser for a body that is already decoded, which saves a buffer for each of many short texts. */
    static JsonParser body(String text) {
        return BODY.createParser(ObjectReadContext.empty(), text);
    }

    private static Reader strict(InputStream input) {
        CharsetDecoder strict = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        return new InputStreamReader(input, strict);
    }
}
