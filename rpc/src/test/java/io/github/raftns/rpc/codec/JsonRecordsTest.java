package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.raftns.rpc.model.EncodedBody;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonRecordsTest {
    private record Offsets(Map<String, List<Long>> table) {}

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "7", "{} {}"})
    void anythingButOneObjectIsRefused(String body) {
        assertRefused(body, "it is not one JSON object");
    }

    @Test
    void aValueOfAnotherTypeIsNamedByItsField() {
        assertRefused("{table:{orders:['x']}}", "the field 'orders' has an unexpected value, at line 1, column 17");
    }

    @Test
    void aLimitOfTheParserIsSaidWithoutItsClasses() {
        assertRefused("{other:" + "[".repeat(100), "a value is too long or is nested too deeply");
    }

    private static void assertRefused(String body, String message) {
        assertThatIOException()
                .isThrownBy(() -> JsonRecords.read(EncodedBody.utf8(body), Offsets.class))
                .withMessage(message);
    }
}
