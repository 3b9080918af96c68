package io.github.raftns.bench.lab.rocketmq;

import java.util.List;

/** Lists the RocketMQ releases that the lab runs unmodified, each with the class path from its own POM. */
public enum RocketmqVersion {
    V4_9_7("4.9.7"),
    V5_5_0("5.5.0");

    /** What RocketMQ asks of a JDK as new as ours; the brokers and clients of both versions run with it. */
    private static final List<String> JVM_FLAGS = List.of(
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED");

    private final String number;

    RocketmqVersion(String number) {
        this.number = number;
    }

    /** As in the names of its artifacts. */
    public String number() {
        return number;
    }

    List<String> jvmFlags() {
        return JVM_FLAGS;
    }

    /**
     * All jars of this version.
     *
     * @throws IllegalStateException with Maven's output when they cannot be had
     */
    public String classPath() throws InterruptedException {
        return LabPom.classPath(number);
    }
}
