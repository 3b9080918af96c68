package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.BuildCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Provides JVM flags with which servers need less CPU time, for tests that restart many of them. Those of a 5.x release
 * also get one log file in place of stock's many.
 */
public final class QuickStart {
    /** Also for other JVMs: most code of a start runs too seldom to repay its compilation. */
    public static final List<String> LESS_WORK = List.of("-XX:CompileThresholdScaling=5", "-Xmn48m", "-Xms96m");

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

    public static List<String> flags() throws InterruptedException {
        Path logback = BuildCache.alone(cache -> {
            Path file = cache.resolve("one-log-file.xml");
            return Files.exists(file) ? file : Files.writeString(file, ONE_LOG_FILE);
        });
        return Stream.concat(LESS_WORK.stream(), Stream.of("-Drmq.logback.configurationFile=" + logback))
                .toList();
    }
}
