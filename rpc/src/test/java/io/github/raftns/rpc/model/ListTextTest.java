package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"a:1,[::1]:2", " a:1 ; [::1]:2 ;\r", "a : 1 [::1]:2", "\"a:1\",,'[::1]:2'"})
    void everyWayToWriteAListGivesItsItems(String text) {
        assertThat(ListText.items(text)).containsExactly("a:1", "[::1]:2");
    }

    @ParameterizedTest
    @CsvSource({
        "a:1\uff1b[::1]:2, a full-width separator",
        "a\uff0cb, a full-width separator",
        "a\u3001b, a full-width separator",
        "a\uff1a1, a full-width separator",
        "\u201ca\u201d, a curly quote"
    })
    void aCharacterThatOnlyLooksLikeASeparatorOrAQuoteIsNamed(String text, String cause) {
        assertThatThrownBy(() -> ListText.items(text)).hasMessageStartingWith("the list '" + text + "' has " + cause);
    }
}
