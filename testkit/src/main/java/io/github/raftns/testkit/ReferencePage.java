package io.github.raftns.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a page under docs/reference, or a section of one, for tests that compare it with the code. */
public record ReferencePage(List<String> lines) {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    public static ReferencePage read(String fileName) throws IOException {
        return new ReferencePage(
                Files.readAllLines(Path.of(System.getProperty("raftns.basedir"), "docs", "reference", fileName)));
    }

    /** Returns the lines between this heading, given with its hash signs, and the next heading of any level. */
    public ReferencePage section(String heading) {
        if (Collections.frequency(lines, heading) != 1) {
            throw new AssertionError("the page must have this heading exactly once: " + heading);
        }
        return new ReferencePage(lines.stream()
                .skip(lines.indexOf(heading) + 1L)
                .takeWhile(line -> !line.startsWith("#"))
                .toList());
    }

    /** Returns the lines from each heading to the next one of any level, by the heading's text. */
    public Map<String, List<String>> sections() {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        List<String> current = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith("#")) {
                current = sections.computeIfAbsent(line.replaceFirst("#+ *", ""), heading -> new ArrayList<>());
            } else {
                current.add(line);
            }
        }
        return sections;
    }

    /** Returns the trimmed cells of every table row that starts with a name in backticks. */
    public List<List<String>> rows() {
        return lines.stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> Stream.of(line.substring(1).split("\\|", -1))
                        .map(String::trim)
                        .toList())
                .toList();
    }

    /** Returns the items of all bulleted lists, each joined into one line and without its bullet. */
    public List<String> bullets() {
        return String.join("\n", lines)
                .replace("\n  ", " ")
                .lines()
                .filter(line -> line.startsWith("- "))
                .map(line -> line.substring(2))
                .toList();
    }

    /** Returns everything that stands in backticks in the text. */
    public static List<String> codeSpans(String text) {
        return CODE.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
