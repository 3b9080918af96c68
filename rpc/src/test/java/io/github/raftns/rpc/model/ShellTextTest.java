package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a shell reads a name in an advised command as that name. */
class ShellTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"broker-a", "it's $HOME", "a\n", "a\t1'\\n", "\033[0m", "a\u202eb", "a\u200bb"})
    void aPrintedWordIsReadBackUnchanged(String name) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("bash", "-c", "printf %s " + Printable.of(ShellText.quoted(name))).start();

        assertThat(shell.getInputStream().readAllBytes()).isEqualTo(name.getBytes(StandardCharsets.UTF_8));
        assertThat(shell.waitFor()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"touch ran <QUEUES>", "touch ran -r <QUEUES> -w 4", "touch <HOST:PORT> -- ran"})
    void aShellRunsNoCommandThatHasAPlaceholder(String command, @TempDir Path directory)
            throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("bash", "-c", command)
                .directory(directory.toFile())
                .start();

        assertThat(shell.waitFor()).isNotZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aNameThatAShellWouldCutIsNotOffered() {
        assertThat(ShellText.quoted("broker-a\0x")).isEqualTo("(no command line can hold this name)");
    }
}
