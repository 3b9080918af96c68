package io.github.raftns.e2e.containers;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

/** Reads the commands of a page of the manual, so that tests run them as they are written. */
enum Page {
    KUBERNETES("docs/operations/kubernetes.md"),
    EXAMPLES("examples/README.md");

    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

    private final String file;

    Page(String file) {
        this.file = file;
    }

    /** @param number counts the blocks below the heading, from 1 */
    String block(String heading, int number) throws IOException {
        return Pattern.compile("(?m)^#+ ")
                .splitAsStream(Files.readString(TestJvm.projectDirectory().resolve(file)))
                .filter(section -> section.startsWith(heading + "\n"))
                .flatMap(section -> BLOCK.matcher(section).results())
                .skip(number - 1L)
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " has no block " + number + " below '" + heading + "'"))
                .group(1);
    }
}
