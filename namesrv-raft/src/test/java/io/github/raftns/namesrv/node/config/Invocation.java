package io.github.raftns.namesrv.node.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Collects what a user gives to {@code mqnamesrv}, and reads the configuration from it. */
public final class Invocation {
    private final Path home;
    private final Map<String, String> options = new HashMap<>();
    private final Properties system = new Properties();
    private final Map<String, String> environment = new HashMap<>();
    private Optional<Path> file = Optional.empty();

    /** The host is named {@code raftns-2.raftns.example}, and the default TLS file is {@code ~/tls.properties}. */
    public Invocation(Path home) {
        this.home = home;
    }

    public Invocation option(String key, String value) {
        options.put(key, value);
        return this;
    }

    public Invocation property(String key, String value) {
        system.setProperty(key, value);
        return this;
    }

    public Invocation variable(String name, String value) {
        environment.put(name, value);
        return this;
    }

    public Invocation file(String text) throws IOException {
        return file(text.getBytes(StandardCharsets.UTF_8));
    }

    public Invocation file(byte[] bytes) throws IOException {
        file = Optional.of(Files.write(home.resolve("node.properties"), bytes));
        return this;
    }

    public NodeConfig read() throws ConfigFault {
        Optional<Path> tlsFile = Optional.of(home.resolve("tls.properties"));
        return ConfigReader.read(
                file, new ProcessInputs(options, system, environment, home, () -> "raftns-2.raftns.example", tlsFile));
    }
}
