package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class NsArgumentsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "status --nonsense | --nonsense",
                "frobnicate | frobnicate",
                "status --address 9876 | '9876' is not host:port",
                "status --address a:1\uff1bb:2 | the list 'a:1\uff1bb:2' has a full-width separator",
                "status --address ; | the list ';' is empty",
                "status --address 127.0.0.1:99999 | port 99999 is not in 1..65535",
                "status --address dns:///here:x | 'here:x' is not host:port",
                "status --address https://here/list | dns:///name:port",
                "status --timeout soon | 'soon' is not a time such as 3s or 500ms",
                "status --timeout 0s | '0s' is not between 1ms and 600s",
                "topicRoute -t orders | 'topicRoute' is a command of mqadmin; here, run 'ns route <TOPIC>'",
                "WIPEWRITEPERM -b a | 'ns drain <NAME>', which lasts over restarts",
                "consumerProgress -g g | use mqadmin",
                "help clusterList | here, run 'ns brokers'",
                "help topics chek | did you mean 'check'?",
                "events orders | 'orders' needs an option before it, such as --topic",
                "topics -c east check | write it after 'check'",
                "drain a -b b | NAME is given twice",
                "config set listenPort 1 | is set in a node's file",
                "config get orderMessagesEnable | did you mean 'orderMessageEnable'",
                "config set orderMessageEnable maybe | 'maybe' is not true or false",
                "route | TOPIC",
                "route A B | B",
                "topics extra | extra",
                "member | subcommand",
                "member remove | ID",
                "member add 4=127.0.0.1:9876 | is not ID=HOST:PORT:RAFTPORT",
                "member add 4=::1:9876:19876 | 4=[::1]:9876:19876",
                "member add a/b=127.0.0.1:9876:19876 | node id 'a/b'",
                "member add 4=127.0.0.1:9876:99999 | port 99999 is not in 1..65535",
                "member add 4=127.0.0.1:9876:9876 | names one port twice",
                "drain a --ignore dead-letter | did you mean 'dead-letters'",
                "topics check --ignore-setting enableLmk | did you mean 'enableLmq'",
                "drain a --dry-run --wait | cannot wait",
                "member list --wait soon | 'soon' is not a time",
                "leader transfer 1 2 | 2",
                "backup | FILE",
                "recover --confirm= | --confirm is empty",
                "import-kv | FILE",
                "import-kv a b | b",
                "compare | --stock",
                "compare --stock 9876 | '9876' is not host:port",
                "compare --stock ; | the list ';' is empty",
                "stauts | unknown command 'stauts'; see 'ns --help'; did you mean 'status'?",
                "kv delte a b | see 'ns kv --help'; did you mean 'delete'?",
                "events --folow | unknown option '--folow'; see 'ns events --help'; did you mean '--follow'?",
                "status --addr=127.0.0.1:1 | did you mean '--address'?",
                "compare --stok 127.0.0.1:1 | did you mean '--stock'?",
                "events --since 5 | '5' is not an age",
                "events --limit -1 | --limit -1 is negative",
                "events --broker= | blank",
                "explain | TOPIC",
                "drain | NAME",
                "kv put a b | VALUE",
                "completion fish | Invalid value for SHELL: 'fish' is not bash or zsh",
                "events --limit ten | '--limit': 'ten' is not a whole number",
                "events --limit 2147483648 | '2147483648' is not between 0 and 2147483647",
                "inspect data --log --from 1,000 | '--from': '1,000' is not a whole number",
                "inspect data --log --last 9223372036854775808 | is not between 0 and 9223372036854775807",
                "status --json=yes | 'yes' is not true or false",
                "failover elect a 127.0.0.1:10911 | Invalid value for REPLICA: '127.0.0.1:10911' is no replica",
                "proxy --listen 9876 | '9876' is not host:port",
                "proxy extra | extra"
            })
    void wrongUsageExitsWithTwoAndOneLineThatNamesTheMistake(String line, String mistake) {
        Ns ns = Ns.run(line.split(" "));

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err()).startsWith("ns: ").contains(mistake);
        assertThat(ns.err().lines()).hasSize(1);
        assertThat(ns.out()).isEmpty();
    }

    @Test
    void anArgumentThatStartsWithAnAtSignIsNoFile(@TempDir Path directory) throws IOException {
        String name = "@" + Files.writeString(directory.resolve("words"), "other");

        assertThat(Ns.run("route", "orders", "-t", name).err()).contains("as 'orders' and '" + name + "'");
    }

    @Test
    void anEmptyValueTurnsNoSettingOff() {
        assertThat(Ns.run("config", "set", "enableTopicList", "").err()).contains("'' is not true or false");
    }

    @Test
    void helpAndVersionAreAlsoCommands() {
        assertThat(Ns.exactly("help")).isEqualTo(Ns.exactly("--help"));
        assertThat(Ns.exactly("help", "topics", "spread")).isEqualTo(Ns.exactly("topics", "spread", "--help"));
        assertThat(Ns.exactly("version")).isEqualTo(Ns.exactly("--version"));
    }

    @Test
    void aShortOptionThatACommandLacksSuggestsNoOther() {
        assertThat(Ns.run("status", "-t", "orders").err())
                .contains("unknown option '-t'")
                .doesNotContain("--tls");
    }

    @Test
    void noCommandIsWrongUsage() {
        Ns ns = Ns.run();

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err().lines()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "status --help",
                "verify --help",
                "route --help",
                "member --help",
                "member add --help",
                "recover --help",
                "import-kv --help",
                "compare --help",
                "proxy --help"
            })
    void helpGoesToStandardOutputWithoutColours(String line) {
        Ns ns = Ns.run(line.split(" "));

        assertThat(ns.code()).isZero();
        assertThat(ns.out()).contains("Usage: ns").contains("--address").doesNotContain("\u001b");
        assertThat(ns.err()).isEmpty();
    }

    @Test
    void aDnsAddressCannotBeCombinedWithOtherAddresses() {
        int port = FreePorts.one();
        Ns ns = Ns.run("status", "--address", "dns:///localhost:" + port + ",127.0.0.1:" + port);

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).startsWith("ns: 'dns:///localhost:" + port + "' names all nodes");
        assertThat(ns.err().lines()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n @ kv list", "kv -n @ list", "kv list -n @", "kv list --namesrvAddr @"})
    void theAddressIsGivenAsInMqadminBeforeOrAfterTheCommand(String line) throws CliFailure {
        CommandLine parser = Ns.parser();

        parser.parseArgs(line.replace("@", "localhost;127.0.0.1:1").split(" ", -1));

        assertThat(parser.<NsMain>getCommand().addresses())
                .containsExactly(new HostPort("localhost", 9876), new HostPort("127.0.0.1", 1));
    }

    @Test
    void listsAreSplitAsPeopleTypeThem() {
        CommandSpec compare = Ns.parser()
                .parseArgs(
                        "compare", "--stock", " localhost ; 127.0.0.1:1,", "--namespace", "a; b,", "--namespace", "c")
                .subcommand()
                .commandSpec();

        assertThat(compare.findOption("--stock").<Object>getValue()).hasToString("[localhost:9876, 127.0.0.1:1]");
        assertThat(compare.findOption("--namespace").<Object>getValue()).hasToString("[a, b, c]");
    }

    @Test
    void versionIsOneLine() {
        Ns ns = Ns.run("--version");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).hasSize(1);
        assertThat(ns.out()).startsWith("ns ");
    }
}
