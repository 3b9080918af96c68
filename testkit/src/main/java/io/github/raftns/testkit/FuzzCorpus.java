package io.github.raftns.testkit;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the inputs of a fuzz target, for its unit test and for {@code tools/fuzz}. A target is a public class with the
 * public static methods {@code void fuzzerTestOneInput(byte[])} and {@code List<byte[]> seeds()}. Its saved findings
 * are the files in the test resource directory {@code fuzz/<simple name of the class>}.
 */
public final class FuzzCorpus {
    private FuzzCorpus() {}

    /** Writes the inputs of the target that the first argument names into the directory that the second names. */
    public static void main(String[] args) throws Exception {
        Path directory = Files.createDirectories(Path.of(args[1]));
        for (var input : inputs(Class.forName(args[0])).entrySet()) {
            Files.write(directory.resolve(input.getKey()), input.getValue());
        }
    }

    /** Returns the seeds and the saved findings of the target, by name. */
    public static SortedMap<String, byte[]> inputs(Class<?> target)
            throws ReflectiveOperationException, IOException, URISyntaxException {
        SortedMap<String, byte[]> inputs = new TreeMap<>();
        for (Object seed : (List<?>) target.getMethod("seeds").invoke(null)) {
            inputs.put("seed-" + inputs.size(), (byte[]) seed);
        }
        URL findings = target.getResource("/fuzz/" + target.getSimpleName());
        if (findings != null) {
            try (Stream<Path> files = Files.list(Path.of(findings.toURI()))) {
                for (Path file : files.toList()) {
                    inputs.put("finding-" + file.getFileName(), Files.readAllBytes(file));
                }
            }
        }
        return inputs;
    }
}
