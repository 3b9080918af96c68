package io.github.raftns.lab.node;

import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.TestJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Describes the node's main class as a {@link JavaProgram}, with the class path and JVM flags of the tests. */
final class NodeProgram {
    private static final String MAIN = "io.github.raftns.namesrv.node.NodeMain";

    private NodeProgram() {}

    /** @param home its user's: where a node without configuration would put its data */
    static JavaProgram of(Path home, String... arguments) {
        return of(home, List.of(), arguments);
    }

    /** @param moreFlags of its JVM; they outdo the lab's own */
    static JavaProgram of(Path home, List<String> moreFlags, String... arguments) {
        List<String> flags = new ArrayList<>(TestJvm.productFlags());
        flags.addAll(List.of("-Xms64m", "-Xmx384m", "-XX:+ExitOnOutOfMemoryError", "-Duser.home=" + home));
        flags.addAll(moreFlags);
        return new JavaProgram(TestJvm.classPath(), flags, MAIN, List.of(arguments));
    }
}
