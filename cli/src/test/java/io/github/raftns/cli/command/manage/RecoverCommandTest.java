package io.github.raftns.cli.command.manage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.SecurityOptions;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RecoverCommandTest {
    @Test
    void thePrintedCommandKeepsTheOptionsForKeysAndTls() {
        String[] given = {"--credentials", "admin.yml", "--tls-no-verify", "--tls-cert", "me.pem", "--tls"};

        assertThat(RecoverCommand.repeatedOptions(new CommandLine(SecurityOptions.class).parseArgs(given)))
                .containsExactly(given);
    }
}
