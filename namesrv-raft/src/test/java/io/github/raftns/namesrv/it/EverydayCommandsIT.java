package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.NsMain;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ns kv}, {@code drain}, {@code events} and {@code watch} against real nodes. */
@Timeout(180)
class EverydayCommandsIT {
    @TempDir
    Path directory;

    @Test
    void itemsArePutReadListedAndDeleted() throws IOException {
        String namesAFile = "@" + Files.writeString(directory.resolve("file"), "content");
        try (Cluster cluster = Cluster.start(directory, 1, Map.of())) {
            Operator ns = new Operator(cluster);

            assertThat(ns.run("kv", "put", "space", "key", namesAFile))
                    .isEqualTo("put key 'key' in namespace 'space'\n");
            assertThat(ns.run("kv", "get", "space", "key")).isEqualTo(namesAFile + "\n");
            assertThat(ns.run("kv", "put", "space", "key", "a\nb", "--json"))
                    .startsWith("{\"namespace\":\"space\",\"key\":\"key\",\"value\":\"a\\nb\",\"index\":");
            assertThat(ns.run("kv", "get", "space", "key")).contains("--json has it exactly");
            assertThat(ns.run("kv", "list", "space").lines()).containsExactly("KEY  VALUE", "key  a\\" + "u000ab");
            assertThat(ns.run("kv", "list", "space", "--stale", "--json")).isEqualTo("{\"key\":\"a\\nb\"}\n");
            assertThat(ns.run("kv", "list")).isEqualTo("space\n");
            assertThat(ns.fail("kv", "get", "space", "kay")).endsWith("did you mean 'key'?\n");
            assertThat(ns.fail("kv", "list", "spaces")).endsWith("did you mean 'space'?\n");
            assertThat(ns.fail("kv", "put", "space", "key", "\ufffd")).contains("LC_ALL");
            ns.run("kv", "delete", "space", "key");
            assertThat(ns.fail("kv", "delete", "space", "key")).contains("there is no key 'key'");
        }
    }

    @Test
    void eventsAndRouteChangesAreFollowedThroughTheLossOfTheLeader() throws Exception {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            Operator ns = new Operator(cluster);
            int leader = cluster.leader();
            assertThat(cluster.broker("b-1").withTopics("T").register(leader).code())
                    .isZero();
            try (Running events = new Running(ns.arguments("events", "--follow", "--broker", "b-1"));
                    Running watch = new Running(ns.arguments("watch", "T"));
                    Running all = new Running(ns.arguments("watch", "--json"))) {
                assertThat(events.next()).startsWith("SEQ");
                assertThat(events.next()).contains("broker-registered");
                assertThat(watch.next()).startsWith("TIME");
                assertThat(watch.next()).containsPattern("T +current +b-1 +rw .* 0=b-1.example:10911");
                all.awaitNote("watching all topics");

                assertThat(ns.run("drain", "b-1")).contains("b-1 is drained");
                assertThat(events.next()).contains("broker-drained");
                assertThat(watch.next()).containsPattern("T +changed +b-1 +r- ");
                assertThat(all.next()).contains("\"topic\":\"T\",\"change\":\"changed\",\"route\":{");
                assertThat(ns.run("brokers", "b-1")).contains("write mask: drained", "broker-drained");
                assertThat(ns.fail("explain", "T")).contains("drained: b-1", "ns undrain b-1");
                assertThat(ns.fail("drain", "b-2")).contains("did you mean 'b-1'?");

                cluster.kill(leader);
                cluster.leaderOtherThan(leader);
                ns.run("undrain", "b-1");
                assertThat(events.next()).contains("write-restored");
                assertThat(watch.next()).containsPattern("T +changed +b-1 +rw ");
                ns.run("explain", "T");

                events.closePipe();
                watch.closePipe();
                ns.run("drain", "b-1");
                assertThat(events.process.waitFor()).isZero();
                assertThat(watch.process.waitFor()).isZero();
            }
        }
    }

    /** Runs {@code ns} in a process whose output is a pipe. */
    private final class Running implements AutoCloseable {
        private final Path notes = Files.createTempFile(directory, "ns", ".err");
        private final Process process;
        private final BufferedReader output;

        Running(String... arguments) throws IOException {
            Path hosts = Path.of(System.getProperty("raftns.basedir"), "etc", "test-hosts");
            process = CommandLine.java(NsMain.class, hosts, arguments)
                    .redirectErrorStream(false)
                    .redirectError(notes.toFile())
                    .start();
            output = process.inputReader(StandardCharsets.UTF_8);
        }

        String next() throws IOException {
            Cluster.await(Cluster.WAIT_LIMIT).until(output::ready);
            return output.readLine();
        }

        void awaitNote(String part) {
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> Files.readString(notes).contains(part));
        }

        void closePipe() throws IOException {
            output.close();
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
