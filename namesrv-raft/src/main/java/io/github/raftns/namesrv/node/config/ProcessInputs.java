package io.github.raftns.namesrv.node.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Holds what a node's process contributes to its configuration, beside the node's file.
 *
 * @param options the {@code -Dkey=value} arguments of {@code mqnamesrv}
 * @param system the JVM's system properties
 * @param home the user's home directory
 * @param defaultTlsFile is read if it exists and {@code tls.config.file} is not set
 */
public record ProcessInputs(
        Map<String, String> options,
        Properties system,
        Map<String, String> environment,
        Path home,
        HostName hostName,
        Optional<Path> defaultTlsFile) {
    /** Where the stock server looks for its TLS properties. */
    public static final Path STOCK_TLS_FILE = Path.of("/etc/rocketmq/tls.properties");

    /** Reads the name of the host. It is asked only if the node id comes from it. */
    @FunctionalInterface
    public interface HostName {
        String read() throws IOException;
    }
}
