package io.github.raftns.lab.rocketmq;

import java.util.List;

/** Names a RocketMQ release that the lab runs unmodified, with the class path from its own POM. */
public sealed interface StockRelease permits RocketmqVersion, OtherRelease {
    /** As in the names of its artifacts. */
    String number();

    /** What RocketMQ asks of a JDK as new as ours. */
    default List<String> jvmFlags() {
        return List.of(
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-opens=java.base/java.lang=ALL-UNNAMED");
    }

    /**
     * All jars of this release, which Maven fetches when they are first asked for.
     *
     * @throws IllegalStateException with Maven's output when they cannot be had
     */
    default String classPath() throws InterruptedException {
        return LabPom.classPath(number());
    }
}
