package io.github.raftns.e2e.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Part;
import io.github.raftns.agent.stock.BoundParts;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Binds every member that the agent uses against the jars of RocketMQ's releases, and starts nothing. */
@Timeout(600)
final class AgentBindingIT {
    /** Has each minor release, and both sides of each change that matters to the agent. */
    static final String OTHER_CLIENTS =
            "4.3.0 4.3.2 4.4.0 4.5.2 4.6.1 4.8.0 4.9.0 4.9.1 4.9.2 4.9.7 5.0.0 5.1.0 5.1.4 5.2.0 5.3.0 5.3.3 5.4.0";

    static Stream<Named<String>> clients() throws InterruptedException {
        return classPaths("rocketmq-client", OTHER_CLIENTS + " 4.7.1 5.5.1");
    }

    /** Maven Central has no earlier proxy. */
    static Stream<Named<String>> proxies() throws InterruptedException {
        return classPaths("rocketmq-proxy", "5.2.0 5.3.3 5.4.0 5.5.1");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aClientHasTheMembersOfAllParts(String classPath) throws IOException {
        try (URLClassLoader loader = loaderWithout("", classPath)) {
            assertThat(new BoundParts(loader, Client.STOCK_PACKAGE).missing()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("proxies")
    void aProxyHasTheMembersOfAllParts(String classPath) throws IOException {
        try (URLClassLoader loader = loaderWithout("", classPath)) {
            assertThat(BoundParts.ofProxy(loader).missing()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"ProducerData, ROUTES", "CheckForbiddenContext, SENDS", "LocalFileOffsetStore, CONSUMERS"})
    void aMissingClassConcernsOnlyItsPart(String name, Part part) throws Exception {
        try (URLClassLoader loader = loaderWithout(name, ApplicationBuild.clientClassPath("4.7.1"))) {
            Map<Part, String> missing = new BoundParts(loader, Client.STOCK_PACKAGE).missing();
            assertThat(missing).containsOnlyKeys(part);
            assertThat(missing.get(part)).contains(name);
        }
    }

    private static Stream<Named<String>> classPaths(String artifact, String releases) throws InterruptedException {
        return ApplicationBuild.classPaths(artifact, List.of(releases.split(" "))).entrySet().stream()
                .map(release -> Named.of(release.getKey(), release.getValue()));
    }

    static URLClassLoader loaderWithout(String simpleName, String classPath) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (String jar : classPath.split(File.pathSeparator, -1)) {
            jars.add(Path.of(jar).toUri().toURL());
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.endsWith("." + simpleName)) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        };
    }
}
