package io.github.raftns.namesrv.replication;

import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.LogContract;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the real log keeps the contract on which the simulation relies. */
@Timeout(120)
class JRaftLogContractIT extends LogContract {
    @TempDir
    private Path directory;

    @Override
    protected Group group() {
        return new Real(TestRaftGroup.started(directory.resolve("group")), directory.resolve("kept-log"));
    }

    private static final class Real implements Group {
        private final TestRaftGroup replicas;
        private final Path keptLog;
        private final Set<Integer> isolated = new HashSet<>();

        Real(TestRaftGroup replicas, Path keptLog) {
            this.replicas = replicas;
            this.keptLog = keptLog;
        }

        @Override
        public int leader() {
            List<TestMember> together = replicas.running().stream()
                    .filter(each -> !isolated.contains(replicas.indexOf(each)))
                    .toList();
            return replicas.indexOf(replicas.leaderAmong(together));
        }

        @Override
        public Term term(int node) {
            return replicas.node(node).watch().current().term();
        }

        @Override
        public boolean believesItLeads(int node) {
            return replicas.node(node).watch().current().isLeader();
        }

        @Override
        public CompletionStage<Outcome> propose(int node, Command command) {
            return replicas.node(node).replication().proposer().propose(command, Origin.NONE);
        }

        @Override
        public CompletionStage<Outcome> propose(int node, Command command, Term expected) {
            return replicas.node(node).replication().proposer().propose(command, Origin.NONE, expected);
        }

        @Override
        public Outcome word(CompletionStage<Outcome> outcome) {
            return TestMember.outcomeOf(outcome);
        }

        @Override
        public boolean reads(int node, Duration timeout) {
            return replicas.node(node).passes(new ReadPolicy.Linearizable(), timeout);
        }

        @Override
        public Set<String> brokers(int node) {
            return replicas.node(node).listener().brokers();
        }

        @Override
        public void isolate(int node) {
            isolated.add(node);
            replicas.isolate(node);
        }

        @Override
        public void heal() {
            isolated.clear();
            replicas.heal();
        }

        @Override
        public void stop(int node) {
            replicas.stop(node);
        }

        @Override
        public void restart(int node) {
            replicas.start(node);
        }

        @Override
        public void keepLog(int node) {
            Path log = log(node);
            replicas.stop(node);
            copyTree(log, keptLog);
            replicas.start(node);
        }

        @Override
        public void restartAhead(int node) {
            Path log = log(node);
            Disk.deleteTree(log);
            copyTree(keptLog, log);
            replicas.start(node);
        }

        private Path log(int node) {
            return replicas.config(node).dataDirectory().resolve("raft");
        }

        private static void copyTree(Path from, Path to) {
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.toList()) {
                    Files.copy(file, to.resolve(from.relativize(file).toString()));
                }
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        @Override
        public void awaitEqualAt(LogIndex index) {
            replicas.awaitEqualAt(index);
        }

        @Override
        public void close() {
            replicas.close();
        }
    }
}
