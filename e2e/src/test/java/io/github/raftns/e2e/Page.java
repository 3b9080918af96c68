package io.github.raftns.e2e;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the commands of a page of the manual, so that tests run them as they are written. */
public enum Page {
    BACKUPS("docs/operations/backups.md"),
    BROKERS("docs/operations/brokers.md"),
    FAILOVER("docs/operations/failover.md"),
    INSTALL("docs/operations/install.md"),
    KUBERNETES("docs/operations/kubernetes.md"),
    MIGRATION("docs/operations/migration.md"),
    RECOVERY("docs/operations/recovery.md"),
    SECURITY("docs/operations/security.md"),
    EXAMPLES("examples/README.md");

    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

    private final String file;

    Page(String file) {
        this.file = file;
    }

    /** @param number counts the fenced blocks below the heading, from 1 */
    public String block(String heading, int number) throws IOException {
        return BLOCK.matcher(section(heading))
                .results()
                .skip(number - 1L)
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " has no block " + number + " below '" + heading + "'"))
                .group(1);
    }

    /** Returns the lines of the indented blocks below the heading, in order, without their indentation. */
    public Queue<String> indentedLines(String heading) throws IOException {
        return section(heading)
                .lines()
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Returns the text from this heading to the next one of any level. */
    public String section(String heading) throws IOException {
        return Pattern.compile("(?m)^#+ ")
                .splitAsStream(Files.readString(TestJvm.projectDirectory().resolve(file)))
                .filter(section -> section.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " has no heading '" + heading + "'"));
    }
}
