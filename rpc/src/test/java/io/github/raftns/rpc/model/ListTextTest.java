package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"a:1,[::1]:2", " a:1 ; [::1]:2 ;\r", "a : 1 [::1]:2", "\"a:1\",,'[::1]:2'", "a:1\uff1b[::1]:2"})
    void everyWayToWriteAListGivesItsItems(String text) {
        assertThat(ListText.items(text)).containsExactly("a:1", "[::1]:2");
    }
}
