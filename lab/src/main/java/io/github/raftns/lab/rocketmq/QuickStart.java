package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.process.BuildCache;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Provides JVM flags with which the brokers and NameServers of a 5.x release start with less CPU time: a class-data
 * archive, which is recorded at the first call, and one log file in place of stock's many. A JVM ignores an archive that
 * does not fit it.
 */
public final class QuickStart {
    /** Also for other JVMs: most code of a start runs too seldom to repay its verification or compilation. */
    public static final List<String> LESS_WORK = List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-XX:CompileThresholdScaling=5",
            "-Xmn48m",
            "-Xms96m");

    private static final String ONE_LOG_FILE = """
            <configuration>
              <appender name="file" class="org.apache.rocketmq.logging.ch.qos.logback.core.FileAppender">
                <file>${user.home}/logs/rocketmq.log</file>
                <encoder><pattern>%d %level %logger{0} - %msg%n%ex{2}</pattern></encoder>
              </appender>
              <root level="INFO"><appender-ref ref="file"/></root>
            </configuration>
            """;

    private QuickStart() {}

    public static synchronized List<String> flags(StockRelease release) throws InterruptedException {
        Path logback = BuildCache.alone(cache -> {
            Path file = cache.resolve("one-log-file.xml");
            return Files.exists(file) ? file : Files.writeString(file, ONE_LOG_FILE);
        });
        String logging = "-Drmq.logback.configurationFile=" + logback;
        Path archive = logback.resolveSibling(release.number() + "-" + Runtime.version() + ".jsa");
        if (Files.notExists(archive)) {
            record(release, logging, archive);
        }
        return Stream.concat(LESS_WORK.stream(), Stream.of(logging, "-XX:SharedArchiveFile=" + archive))
                .toList();
    }

    /** Two test JVMs may record at the same time, and either archive is good. */
    private static void record(StockRelease release, String logging, Path archive) throws InterruptedException {
        try (Lab lab = Lab.open("class-archive-" + release.number())) {
            Path lists = lab.directory("lists");
            Path all = Files.write(lists.resolve("all"), classesOfAStart(lab, release, logging, lists));
            Path fresh = archive.resolveSibling(archive.getFileName() + "." + lab.number());
            Command.run(
                    TestJvm.javaHome().resolve("bin/java").toString(),
                    "-Xshare:dump",
                    "-XX:SharedClassListFile=" + all,
                    "-XX:SharedArchiveFile=" + fresh,
                    "-cp",
                    release.classPath());
            Files.move(fresh, archive, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Starts a NameServer with its controller and one broker, and returns the classes that they have loaded. */
    private static Set<String> classesOfAStart(Lab lab, StockRelease release, String logging, Path lists)
            throws IOException, InterruptedException {
        Path ofServer = lists.resolve("server");
        Path ofBroker = lists.resolve("broker");
        EmbeddedControllers servers = EmbeddedControllers.start(
                lab,
                release,
                List.of(NodePlace.LOOPBACK),
                Map.of(),
                List.of(logging, "-XX:DumpLoadedClassList=" + ofServer));
        StockNameServer server = servers.nameServers().get(0);
        BrokerSpec spec = BrokerSpec.master(
                        release, "recorded", server.address().toString())
                .withFlag(logging)
                .withFlag("-XX:DumpLoadedClassList=" + ofBroker);
        StockBroker broker = ControlledGroup.start(lab, spec, 1, servers.controllers())
                .brokers()
                .get(0);
        broker.awaitReady();
        broker.awaitKnownTo(server.address());
        broker.process().kill();
        server.process().kill();

        Set<String> classes = new LinkedHashSet<>();
        for (Path list : List.of(ofServer, ofBroker)) {
            List<String> lines = Files.readAllLines(list);
            // The kill may have cut the last line. Newer JVMs number the classes, and two lists would clash in that.
            lines.subList(0, lines.size() - 1).stream()
                    .filter(line -> !line.contains(" source: "))
                    .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
        }
        return classes;
    }
}
