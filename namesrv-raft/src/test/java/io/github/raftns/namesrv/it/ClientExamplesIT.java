package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.namesrv.testing.ListeningBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compiles every Java example of {@code docs/client.md} as it stands there, and runs it against a real node. */
@Timeout(240)
class ClientExamplesIT {
    private static final Pattern JAVA_BLOCK =
            Pattern.compile("^```java\n(.*?)^```", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern CLASS_NAME = Pattern.compile("^public class (\\w+)", Pattern.MULTILINE);

    @Test
    void everyExampleCompilesWithoutWarningsAndRuns(@TempDir Path classes, @TempDir Path data) throws Exception {
        Map<String, String> examples = examples();
        assertThat(examples).isNotEmpty();
        compile(examples, classes);

        try (Cluster cluster = Cluster.start(data, 1, Map.of());
                NameServerClient client = NameServerClient.connect(cluster.addresses());
                ListeningBroker broker = new ListeningBroker();
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            // The examples have the default timeout, which the first write of a JVM may exceed on a loaded machine.
            client.within(Duration.ofMinutes(1)).putKv("examples", "first", "write");
            String[] arguments = {cluster.addresses(), broker.address()};
            for (String name : examples.keySet()) {
                loader.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) arguments);
            }
        }
    }

    /** Returns the source of each example by the name of its class. */
    private static Map<String, String> examples() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("raftns.basedir"), "docs", "client.md"));
        Map<String, String> examples = new LinkedHashMap<>();
        for (Matcher block = JAVA_BLOCK.matcher(page); block.find(); ) {
            String source = block.group(1);
            Matcher name = CLASS_NAME.matcher(source);
            assertThat(name.find())
                    .as("this example is a whole class:%n%s", source)
                    .isTrue();
            assertThat(examples).doesNotContainKey(name.group(1));
            examples.put(name.group(1), source);
        }
        return examples;
    }

    private static void compile(Map<String, String> examples, Path directory) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-Xlint:all,-path,-classfile", "-Werror"));
        arguments.addAll(List.of("-cp", System.getProperty("java.class.path"), "-d", directory.toString()));
        for (Map.Entry<String, String> example : examples.entrySet()) {
            Path file = directory.resolve(example.getKey() + ".java");
            arguments.add(Files.writeString(file, example.getValue()).toString());
        }
        ByteArrayOutputStream messages = new ByteArrayOutputStream();

        int code = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new));

        assertThat(code).as("%s", messages.toString(StandardCharsets.UTF_8)).isZero();
    }
}
