package io.github.raftns.namesrv.node.config;

import java.nio.file.Path;
import java.util.Optional;

/** Says which data directory raftns 0.1 would have taken from a configuration, and how to choose it today. */
public final class FormerReading {
    private final Path dataDirectory;
    private final ValueSource currentSource;

    /** @param currentSource the source that chooses the data directory today */
    FormerReading(Path dataDirectory, ValueSource currentSource) {
        this.dataDirectory = dataDirectory;
        this.currentSource = currentSource;
    }

    /** Returns the absolute path that raftns 0.1 would have used. */
    public Path dataDirectory() {
        return dataDirectory;
    }

    /** Returns the variable, system property or option that chooses the data directory today, if the file does not. */
    public Optional<String> override() {
        return currentSource.overrideOfFile();
    }

    /**
     * Returns the line for a node's file that names the former directory. It is empty if the path has both a single
     * quote and a dollar sign before an opening brace, since such a path cannot be quoted.
     */
    public Optional<String> line() {
        String path = dataDirectory.toString();
        String closed = ValueText.strip(path).equals(path) ? path : path + "/"; // spaces at the end would be removed
        String escaped = closed.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
        String start = Settings.DATA_DIR.key() + "=";
        if (!path.contains("'")) {
            return Optional.of(start + "'" + escaped + "'");
        }
        return path.contains("${") ? Optional.empty() : Optional.of(start + escaped.replace("#", "\\#"));
    }
}
