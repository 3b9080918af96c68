package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.request.access.AccessMode;
import io.github.raftns.testkit.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyReloaderTest {
    private static final String AUDIT = "mode=audit\nanonymous=reader\n";
    private static final String ENFORCE = "mode=enforce\nanonymous=reader\n";

    private final List<AccessMode> used = new ArrayList<>();
    private Path file;
    private PolicyReloader reloader;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException, ConfigFault {
        file = Files.writeString(directory.resolve("policy"), AUDIT);
        reloader = new PolicyReloader(file, policy -> used.add(policy.mode()));
    }

    @Test
    void aChangeIsUsedOnceItHasStayedForTwoChecks() throws IOException {
        Files.writeString(file, "mode=off\nanonymous=reader\n");
        reloader.check();
        Files.writeString(file, ENFORCE);
        reloader.check();
        assertThat(used).containsExactly(AccessMode.AUDIT);

        check(3);

        assertThat(used).containsExactly(AccessMode.AUDIT, AccessMode.ENFORCE);
    }

    @Test
    void aWrongFileIsLoggedOnceAndTheFormerPolicyStays() throws IOException {
        try (CapturedLog log = new CapturedLog(NameServerNode.class)) {
            Files.writeString(file, "mode=enforced\n");
            check(4);

            assertThat(log.messages())
                    .singleElement()
                    .asString()
                    .contains("event=access-policy-refused", "policy:1: mode has a wrong value");
        }
        assertThat(reloader.refusal()).isPresent();
        assertThat(used).containsExactly(AccessMode.AUDIT);
    }

    @Test
    void aFileThatWasMissingIsNoLongerReportedWhenItIsBack() throws IOException {
        Files.delete(file);
        check(2);
        assertThat(reloader.refusal()).get().asString().contains("does not exist");

        Files.writeString(file, AUDIT);
        check(2);

        assertThat(reloader.refusal()).isEmpty();
        assertThat(used).containsOnly(AccessMode.AUDIT);
    }

    @Test
    void aSecretFromTheDocumentationIsWarnedOfButUsed() throws IOException {
        try (CapturedLog log = new CapturedLog(NameServerNode.class)) {
            Files.writeString(file, ENFORCE + """
                    key.a.role=operator
                    key.a.secret=a long random text
                    key.b.role=broker
                    key.b.secret=known to nobody
                    key.b.secondSecret=another long random text
                    key.c.role=reader
                    key.c.secret=known to nobody
                    """);
            check(4);

            assertThat(log.messages())
                    .noneMatch(line -> line.contains("random text"))
                    .filteredOn(line -> line.contains("event=access-policy-weak"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("key a has a secret"),
                            line -> assertThat(line).contains("key b has a secret"));
        }
        assertThat(used).endsWith(AccessMode.ENFORCE);
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            reloader.check();
        }
    }
}
