package io.github.raftns.client.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a page of {@code docs/reference}, for tests that compare it with the code. */
public final class ReferencePage {
    private ReferencePage() {}

    /** Returns the lines from each heading to the next one of any level, by the heading's text. */
    public static Map<String, List<String>> sections(String fileName) throws IOException {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        List<String> current = new ArrayList<>();
        for (String line :
                Files.readAllLines(Path.of(System.getProperty("raftns.basedir"), "docs", "reference", fileName))) {
            if (line.startsWith("#")) {
                current = sections.computeIfAbsent(line.replaceFirst("#+ *", ""), heading -> new ArrayList<>());
            } else {
                current.add(line);
            }
        }
        return sections;
    }
}
