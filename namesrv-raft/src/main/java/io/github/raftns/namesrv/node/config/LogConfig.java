package io.github.raftns.namesrv.node.config;

import java.nio.file.Path;

/**
 * Holds the settings of a node that logs to files.
 *
 * @param fileBytesMax the size at which the current file is rotated
 * @param filesMax how many files are kept, the current one included
 */
public record LogConfig(Path directory, int fileBytesMax, int filesMax) {}
