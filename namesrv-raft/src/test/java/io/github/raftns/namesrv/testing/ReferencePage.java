package io.github.raftns.namesrv.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        assertThat(lines).containsOnlyOnce(heading);
        return new ReferencePage(lines.stream()
                .skip(lines.indexOf(heading) + 1L)
                .takeWhile(line -> !line.startsWith("#"))
                .toList());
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
