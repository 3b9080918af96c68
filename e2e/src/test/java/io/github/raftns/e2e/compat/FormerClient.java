package io.github.raftns.e2e.compat;

import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs {@link KvWriterMain} with the client jar of a former release, and collects its results. Thread-safe. */
final class FormerClient {
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final ChildProcess child;

    FormerClient(Lab lab, FormerRelease release, RaftnsCluster cluster) throws InterruptedException {
        JavaProgram program = new JavaProgram(
                release.clientClassPath()
                        + File.pathSeparator
                        + TestJvm.buildDirectory().resolve("test-classes"),
                List.of("-Xmx64m"),
                KvWriterMain.class.getName(),
                List.of(cluster.nameServers(), Lifecycle.NAMESPACE));
        child = lab.start("former-client", lab.directory("former-client"), program, Map.of(), this::read);
    }

    private void read(String line) {
        if (line.startsWith("WROTE ")) {
            acknowledged.add(line.substring("WROTE ".length()));
        } else if (line.startsWith("FAILED ") && !acknowledged.isEmpty()) {
            failures.add(line);
        }
    }

    Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** Returns the failures after the first acknowledged write. Until then, loading classes can take a write's time. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    void awaitMoreWrites() {
        int wanted = acknowledged.size() + 10;
        await("writes of the former client").atMost(Lifecycle.WAIT_LIMIT).until(() -> acknowledged.size() >= wanted);
    }

    void kill() throws InterruptedException {
        child.kill();
    }
}
