package io.github.raftns.namesrv.config;

import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.ClientCertificates;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads the TLS settings from where the stock server reads them: system properties, overridden (except for the mode) by
 * the file that {@code tls.config.file} names. An invalid value, which the stock server would ignore, is refused with a
 * one-line message.
 */
public final class TlsProperties {
    private static final String DEFAULT_FILE = "/etc/rocketmq/tls.properties";
    private static final String PREFIX = "tls.";
    private static final String SYSTEM = "the system properties";
    private static final String FILE_FORM = "a file in PEM";

    private static final Map<String, Setting<?>> KNOWN = new TreeMap<>();

    private static final Setting<Path> CONFIG_FILE =
            add(Setting.of("tls.config.file", DEFAULT_FILE, "a properties file", Path::of));
    private static final Setting<TlsMode> MODE = add(Setting.of(
            "tls.server.mode",
            "permissive",
            "disabled, permissive or enforcing",
            text -> constant(TlsMode.class, text)));
    private static final Setting<Boolean> TEST_MODE = flag("tls.test.mode.enable", true);
    private static final Setting<Path> CHAIN = file("tls.server.certPath");
    private static final Setting<Path> KEY = file("tls.server.keyPath");
    private static final Setting<String> KEY_PASSWORD =
            add(Setting.of("tls.server.keyPassword", "", Values.TEXT, text -> text));
    private static final Setting<Path> TRUSTED = file("tls.server.trustCertPath");
    private static final Setting<Boolean> VERIFY_CLIENTS = flag("tls.server.authClient", false);
    private static final Setting<ClientCertificates> CLIENTS = add(Setting.of(
            "tls.server.need.client.auth",
            "none",
            "none, optional or require",
            text -> constant(ClientCertificates.class, text)));
    private static final Setting<List<String>> PROTOCOLS = list("tls.protocols", "protocols, like TLSv1.3,TLSv1.2");
    private static final Setting<List<String>> CIPHERS = list("tls.ciphers", "cipher suites, separated by commas");

    static {
        // These belong to stock clients and brokers, which may share the file.
        String theirs = "a node uses only the server's TLS settings";
        for (String key : List.of("certPath", "keyPath", "keyPassword", "authServer", "trustCertPath")) {
            add(Setting.withoutEffect("tls.client." + key, "", Values.TEXT, theirs, text -> text));
        }
        add(Setting.withoutEffect("tls.enable", "", Values.TEXT, theirs, text -> text));
    }

    private final Properties system;
    private final Properties file;
    private final String fileName;
    private final List<String> warnings = new ArrayList<>();

    private TlsProperties(Properties system, Properties file, String fileName) {
        this.system = system;
        this.file = file;
        this.fileName = fileName;
    }

    /**
     * The configuration with TLS as the properties say.
     *
     * @param system the process's system properties
     * @throws ConfigFault when a value is wrong, or the file cannot be read; its absence is a fault only when a
     *     property names it
     */
    public static NodeConfig apply(NodeConfig config, Properties system) throws ConfigFault {
        return apply(config, system, Path.of(DEFAULT_FILE));
    }

    /** The same with another default file. */
    static NodeConfig apply(NodeConfig config, Properties system, Path defaultFile) throws ConfigFault {
        boolean named = !system.getProperty(CONFIG_FILE.key(), "").isBlank();
        Path path = named ? CONFIG_FILE.parse(system.getProperty(CONFIG_FILE.key())) : defaultFile;
        Properties file = new Properties();
        if (named || !Files.notExists(path)) { // an unreadable file may demand more than the defaults
            file = read(path);
        }
        TlsProperties properties = new TlsProperties(system, file, path.toString());
        TlsSettings settings = properties.settings();
        return config.withTls(settings, properties.warnings);
    }

    /** Returns every TLS property, by key. */
    static Map<String, Setting<?>> all() {
        return Collections.unmodifiableMap(KNOWN);
    }

    private static Properties read(Path path) throws ConfigFault {
        Properties file = new Properties();
        try (Reader reader = Files.newBufferedReader(path, StandardCharsets.UTF_8)) {
            file.load(reader);
            return file;
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new ConfigFault(
                    CONFIG_FILE.key() + ": " + path + " cannot be read as a properties file: " + unreadable,
                    unreadable);
        }
    }

    private TlsSettings settings() throws ConfigFault {
        warnOfKeysWithoutEffect();
        TlsMode mode = optional(MODE, SYSTEM, system).orElseThrow();
        ClientCertificates clients = value(CLIENTS);
        boolean verifyClients = value(VERIFY_CLIENTS);
        List<String> protocols = optional(PROTOCOLS).orElse(List.of());
        List<String> ciphers = optional(CIPHERS).orElse(List.of());
        Optional<Path> chain = optional(CHAIN);
        Optional<Path> key = optional(KEY);
        if (value(TEST_MODE)) {
            if (mode != TlsMode.DISABLED && (chain.isPresent() || key.isPresent())) {
                warnings.add(TEST_MODE.key() + " is true (the default), so " + CHAIN.key() + " and " + KEY.key()
                        + " are not used: the node uses a self-signed certificate");
            }
            return new TlsSettings(mode, Optional.empty(), ClientCertificates.NONE, false, protocols, ciphers);
        }
        if (mode == TlsMode.DISABLED) {
            return TlsSettings.disabled();
        }
        TlsFiles files = new TlsFiles(
                named(CHAIN, chain),
                named(KEY, key),
                optional(KEY_PASSWORD),
                optional(TRUSTED).map(path -> new NamedFile(TRUSTED.key(), path)));
        return new TlsSettings(mode, Optional.of(files), clients, verifyClients, protocols, ciphers);
    }

    private void warnOfKeysWithoutEffect() {
        for (String key : new TreeSet<>(file.stringPropertyNames())) {
            if (key.equals(MODE.key()) || key.equals(CONFIG_FILE.key())) {
                warnings.add(fileName + ": " + key
                        + " has no effect in this file, as in the stock server; it is a system property");
            } else if (!KNOWN.containsKey(key)) {
                warnings.add(fileName + ": unknown key " + Printable.excerpt(key) + " is ignored"
                        + NearestWord.hint(key, KNOWN.keySet()));
            }
        }
        for (String key : new TreeSet<>(system.stringPropertyNames())) {
            if (key.startsWith(PREFIX) && !KNOWN.containsKey(key)) {
                warnings.add(SYSTEM + ": unknown key " + Printable.excerpt(key) + " is ignored"
                        + NearestWord.hint(key, KNOWN.keySet()));
            }
        }
    }

    private static NamedFile named(Setting<Path> setting, Optional<Path> path) throws ConfigFault {
        if (path.isEmpty()) {
            throw new ConfigFault(setting.key() + " is missing; expected " + setting.form() + ", as " + TEST_MODE.key()
                    + " is false");
        }
        return new NamedFile(setting.key(), path.get());
    }

    private <T> T value(Setting<T> setting) throws ConfigFault {
        return optional(setting).orElseThrow();
    }

    /** The file wins. */
    private <T> Optional<T> optional(Setting<T> setting) throws ConfigFault {
        boolean inFile = !file.getProperty(setting.key(), "").isBlank();
        return inFile ? optional(setting, fileName, file) : optional(setting, SYSTEM, system);
    }

    private static <T> Optional<T> optional(Setting<T> setting, String source, Properties properties)
            throws ConfigFault {
        String explicit = properties.getProperty(setting.key(), "");
        String text = explicit.isBlank() ? setting.defaultText() : explicit;
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(setting.parse(text));
        } catch (ConfigFault wrong) {
            throw new ConfigFault(source + ": " + wrong.getMessage(), wrong);
        }
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String text) {
        return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
    }

    private static Setting<Boolean> flag(String key, boolean defaultValue) {
        return add(Setting.of(key, Boolean.toString(defaultValue), Values.FLAG, Values::flag));
    }

    private static Setting<Path> file(String key) {
        return add(Setting.of(key, "", FILE_FORM, Path::of));
    }

    private static Setting<List<String>> list(String key, String form) {
        return add(Setting.of(key, "", form, text -> Pattern.compile("\\s*,\\s*")
                .splitAsStream(text)
                .toList()));
    }

    private static <T> Setting<T> add(Setting<T> setting) {
        KNOWN.put(setting.key(), setting);
        return setting;
    }
}
