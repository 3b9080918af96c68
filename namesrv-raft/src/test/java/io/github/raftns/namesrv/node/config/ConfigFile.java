package io.github.raftns.namesrv.node.config;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Reads the configuration of a node that shares its process with others. Neither the environment nor the host's TLS
 * file applies to such a node.
 */
public final class ConfigFile {
    private ConfigFile() {}

    /**
     * Reads a file, and the given system properties over it.
     *
     * @param home stands in for the user's home directory
     * @throws ConfigFault when the file cannot be read or a value is wrong
     */
    public static NodeConfig read(Path file, Path home, Properties system) throws ConfigFault {
        ProcessInputs inputs = new ProcessInputs(Map.of(), system, Map.of(), home, () -> "localhost", Optional.empty());
        return ConfigReader.read(Optional.of(file), inputs);
    }
}
