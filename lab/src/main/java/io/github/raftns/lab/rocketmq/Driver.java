package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Starts one of the {@link Drivers} programs as a child process. */
public final class Driver {
    private Driver() {}

    public static ChildProcess start(
            Lab lab, RocketmqVersion version, String name, List<String> arguments, Consumer<String> listener)
            throws InterruptedException {
        Path home = lab.directory("client-" + version.number());
        JavaProgram program = new JavaProgram(
                Drivers.classPath(version), StockHome.flags(version, home, "128m"), Drivers.mainClass(name), arguments);
        return lab.start(name + "-" + version.number(), home, program, StockHome.environment(home), listener);
    }
}
