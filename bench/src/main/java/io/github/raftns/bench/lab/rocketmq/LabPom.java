package io.github.raftns.bench.lab.rocketmq;

import io.github.raftns.bench.lab.process.MavenClassPath;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The POMs that name what of RocketMQ runs on one class path: one for what must not share it. */
final class LabPom {
    private LabPom() {}

    /**
     * All jars of one POM.
     *
     * @param name of its directory among the resources of the tests
     * @throws IllegalStateException with Maven's output when they cannot be had
     */
    static String classPath(String name) throws InterruptedException {
        String resource = "/rocketmq/" + name + "/pom.xml";
        try (InputStream pom = LabPom.class.getResourceAsStream(resource)) {
            if (pom == null) {
                throw new IllegalStateException(resource + " is not on the class path of the tests");
            }
            return MavenClassPath.of(name, new String(pom.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
