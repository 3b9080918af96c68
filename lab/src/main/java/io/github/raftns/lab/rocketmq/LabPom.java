package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.MavenClassPath;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Resolves the class path of a RocketMQ program from one of the lab's POMs. Programs that must not share a class path
 * have separate POMs.
 */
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
