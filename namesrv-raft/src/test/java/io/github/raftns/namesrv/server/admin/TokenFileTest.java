package io.github.raftns.namesrv.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.auth.AdminToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenFileTest {
    private static final AdminToken OF_0_7_0 = new AdminToken("0123456789abcdef".repeat(4));
    private static final AdminToken OLD = AdminToken.ofCluster("of-the-old-key");
    private static final AdminToken NEW = AdminToken.ofCluster("of-the-new-key");

    @TempDir
    Path directory;

    @Test
    void aNodeWithoutAKeyKeepsOneTokenThatOnlyItsUserCanRead() throws IOException {
        Files.writeString(file(), "\n");
        List<AdminToken> accepted = start(List.of(), false);

        assertThat(accepted).containsExactly(stored());
        assertThat(stored().isFromFormerRelease()).isFalse();
        assertThat(start(List.of(), false)).isEqualTo(accepted);
        assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aDeletedTokenEndsWithARestartButIsRestoredForANodeThatHasLostItsDirectory() throws IOException {
        TokenFile tokens = new TokenFile(directory);
        tokens.update(List.of(), false, true);
        AdminToken before = stored();

        Files.delete(file());
        tokens.update(List.of(), false, true);
        assertThat(stored()).isEqualTo(before);

        Files.delete(file());
        tokens.update(List.of(), false, false);
        assertThat(start(List.of(), false)).doesNotContain(before);
    }

    @Test
    void theTokenOfTheFormerReleaseStaysInPlaceUntilFinalizingAndValidUntilItIsDeleted() throws IOException {
        Files.writeString(file(), OF_0_7_0.secret() + "\n");

        assertThat(start(List.of(NEW), true)).containsExactly(NEW, OF_0_7_0);
        assertThat(stored()).isEqualTo(OF_0_7_0);

        start(List.of(NEW), false);
        assertThat(start(List.of(NEW), true)).containsExactly(NEW, OF_0_7_0);
        assertThat(stored()).isEqualTo(NEW);

        Files.delete(directory.resolve("admin-token.own"));
        assertThat(start(List.of(NEW), false)).containsExactly(NEW);
    }

    @Test
    void theTokenOfAKeyThatIsGoneIsNotAcceptedAlthoughTheFileHeldIt() throws IOException {
        start(List.of(OLD), false);
        assertThat(start(List.of(NEW), false)).containsExactly(NEW);
        assertThat(stored()).isEqualTo(NEW);

        assertThat(start(List.of(), false)).containsExactly(stored()).doesNotContain(NEW);
    }

    private List<AdminToken> start(List<AdminToken> ofCluster, boolean mayGoBack) throws IOException {
        TokenFile tokens = new TokenFile(directory);
        List<AdminToken> accepted = tokens.accepted(ofCluster);
        tokens.update(ofCluster, mayGoBack, true);
        return accepted;
    }

    private Path file() {
        return directory.resolve(AdminToken.FILE_NAME);
    }

    private AdminToken stored() throws IOException {
        return new AdminToken(Files.readString(file()).strip());
    }
}
