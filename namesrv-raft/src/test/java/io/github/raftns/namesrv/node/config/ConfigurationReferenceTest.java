package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the tables of docs/reference/configuration.md against the keys that a node accepts. */
class ConfigurationReferenceTest {
    /** The TLS properties that the TLS file cannot override. */
    private static final Set<String> SYSTEM_ONLY = Set.of("tls.server.mode", "tls.config.file");

    private record Row(String key, String defaultText, String scope) {}

    @Test
    void thePageListsExactlyTheKnownKeysWithDefaultAndScope() throws IOException {
        List<Row> known = new ArrayList<>();
        for (Scope scope : Scope.values()) {
            known.addAll(settings(scope));
        }
        for (Setting<?> setting : TlsProperties.all().values()) {
            if (setting.scope() != Scope.NONE) {
                String scope = SYSTEM_ONLY.contains(setting.key()) ? "system property" : "tls";
                known.add(new Row(setting.key(), setting.defaultText(), scope));
            }
        }

        assertThat(rows(page())).containsExactlyInAnyOrderElementsOf(known);
    }

    /** The section tells the reader whether a key can be changed on a running cluster. */
    @Test
    void eachKeyIsInTheSectionOfItsScope() throws IOException {
        assertThat(rows(page().section("## Node settings"))).containsExactlyInAnyOrderElementsOf(settings(Scope.NODE));
        assertThat(rows(page().section("## Cluster settings")))
                .containsExactlyInAnyOrderElementsOf(settings(Scope.CLUSTER));
        assertThat(rows(page().section("## Stock keys without effect")))
                .containsExactlyInAnyOrderElementsOf(settings(Scope.NONE));
    }

    private static ReferencePage page() throws IOException {
        return ReferencePage.read("configuration.md");
    }

    private static List<Row> settings(Scope scope) {
        return Settings.all().values().stream()
                .filter(setting -> setting.scope() == scope)
                .map(setting -> new Row(setting.key(), setting.defaultText(), scope.text()))
                .toList();
    }

    /** A default in italics is derived from something else, so the key has no default text of its own. */
    private static List<Row> rows(ReferencePage page) {
        return page.rows().stream()
                .map(cells -> new Row(
                        cells.get(0).replace("`", ""),
                        cells.get(1).startsWith("*") ? "" : cells.get(1).replace("`", ""),
                        cells.get(2)))
                .toList();
    }
}
