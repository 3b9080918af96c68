package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.tls.ClientCertificates;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the TLS settings. They have a file of their own, which {@code tls.config.file} names. As in the stock server,
 * that file wins over a system property, and cannot set the mode. Options and variables win over it, as for every other
 * key. An invalid value, which the stock server would ignore, is refused with a one-line message.
 */
final class TlsProperties {
    static final String PREFIX = "tls.";

    private static final String FILE_FORM = "a file in PEM";

    private static final Map<String, Setting<?>> KNOWN = new TreeMap<>();

    private static final Setting<Path> CONFIG_FILE =
            add(Setting.path("tls.config.file", ProcessInputs.STOCK_TLS_FILE.toString(), "a properties file"));
    private static final Setting<TlsMode> MODE = add(Setting.of(
            "tls.server.mode",
            "permissive",
            "disabled, permissive or enforcing",
            text -> Values.constant(TlsMode.class, text)));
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
            text -> Values.constant(ClientCertificates.class, text)));
    private static final Setting<List<String>> PROTOCOLS = list("tls.protocols", "protocols, like TLSv1.3,TLSv1.2");
    private static final Setting<List<String>> CIPHERS = list("tls.ciphers", "cipher suites, separated by commas");

    /** For each key, this is the value that restricts callers. Ignoring a line with that value is an error. */
    private static final Map<String, String> DEMANDS = Map.of(
            MODE.key(), "enforcing", CLIENTS.key(), "require", VERIFY_CLIENTS.key(), "true", TEST_MODE.key(), "false");

    static {
        // These belong to stock clients and brokers, which may share the file.
        String theirs = "a node uses only the server's TLS settings";
        for (String key : List.of("certPath", "keyPath", "keyPassword", "authServer", "trustCertPath")) {
            add(Setting.withoutEffect("tls.client." + key, "", Values.TEXT, theirs, text -> text));
        }
        add(Setting.withoutEffect("tls.enable", "", Values.TEXT, theirs, text -> text));
    }

    private final ConfigValues values;

    private TlsProperties(ConfigValues values) {
        this.values = values;
    }

    /**
     * Adds the TLS file to the sources, and returns the settings.
     *
     * @param inNodeFile the TLS properties in the node's file, where they have no effect
     * @throws ConfigFault when a value is wrong, or the file cannot be read; only the default file may be absent
     */
    static TlsSettings read(ConfigValues values, Optional<Path> defaultFile, List<Assignment> inNodeFile)
            throws ConfigFault {
        TlsProperties properties = new TlsProperties(values);
        Path named = values.value(CONFIG_FILE);
        // An unreadable file may hold stricter settings than the defaults, so only a missing file is skipped.
        Optional<Path> file = values.explicit(CONFIG_FILE).isPresent()
                ? Optional.of(named)
                : defaultFile.filter(path -> !Files.notExists(path));
        if (file.isPresent()) {
            properties.addFile(file.get());
        }
        for (Assignment line : inNodeFile) {
            properties.reportIgnored(line, "is ignored in the node's file");
        }
        return properties.settings();
    }

    /** Returns every TLS property, by key. */
    static Map<String, Setting<?>> all() {
        return Collections.unmodifiableMap(KNOWN);
    }

    private void addFile(Path path) throws ConfigFault {
        List<Assignment> lines = new ArrayList<>();
        for (Assignment line : lines(path)) {
            if (line.key().equals(MODE.key()) || line.key().equals(CONFIG_FILE.key())) {
                reportIgnored(line, "has no effect in this file, as in the stock server");
                continue;
            }
            lines.add(line);
            if (!line.text().isBlank()) {
                values.removeSystemProperty(line.key())
                        .filter(property -> !property.text().equals(ValueText.strip(line.text())))
                        .ifPresent(property -> values.warn(property.origin() + " is ignored: as in the stock server, "
                                + line.origin() + " wins over it; an option of mqnamesrv or "
                                + Overrides.variable(line.key()) + " would win over the file"));
            }
        }
        values.addFile(lines, KNOWN);
    }

    /** Warns of an ignored line, or reports an error if it asks for a restriction that no other source sets. */
    private void reportIgnored(Assignment line, String why) throws ConfigFault {
        String message =
                line.origin() + ": " + line.key() + " " + why + "; set it with -D or " + Overrides.variable(line.key());
        if (isUnmetDemand(line)) {
            values.reportIgnoredDemand(message);
        } else {
            values.warn(message);
        }
    }

    private boolean isUnmetDemand(Assignment line) throws ConfigFault {
        if (line.key().equals(CONFIG_FILE.key())) {
            return values.explicit(CONFIG_FILE).isEmpty()
                    && !line.text().isBlank()
                    && !line.text().contains(CONFIG_FILE.defaultText());
        }
        String demand = DEMANDS.get(line.key());
        return demand != null
                && line.text().toLowerCase(Locale.ROOT).contains(demand)
                && !demand.equalsIgnoreCase(values.value(KNOWN.get(line.key())).toString());
    }

    private List<Assignment> lines(Path path) throws ConfigFault {
        try {
            return PropertiesFile.read(path, KNOWN).assignments();
        } catch (ConfigFault unreadable) {
            throw new ConfigFault(values.located("TLS " + unreadable.getMessage(), CONFIG_FILE), unreadable);
        }
    }

    private TlsSettings settings() throws ConfigFault {
        TlsMode mode = values.value(MODE);
        ClientCertificates clients = values.value(CLIENTS);
        boolean verifyClients = values.value(VERIFY_CLIENTS);
        List<String> protocols = values.optional(PROTOCOLS).orElse(List.of());
        List<String> ciphers = values.optional(CIPHERS).orElse(List.of());
        Optional<Path> chain = values.optional(CHAIN);
        Optional<Path> key = values.optional(KEY);
        if (values.value(TEST_MODE)) {
            if (mode != TlsMode.DISABLED && (clients == ClientCertificates.REQUIRE || verifyClients)) {
                values.reportIgnoredDemand(values.located(
                        "client certificates are neither asked for nor verified, because " + TEST_MODE.key()
                                + " is true (the default); set it to false",
                        CLIENTS,
                        VERIFY_CLIENTS));
            } else if (mode != TlsMode.DISABLED && (chain.isPresent() || key.isPresent())) {
                values.warn(TEST_MODE.key() + " is true (the default), so " + CHAIN.key() + " and " + KEY.key()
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
                password(),
                values.optional(TRUSTED).map(path -> new NamedFile(TRUSTED.key(), path)));
        return new TlsSettings(mode, Optional.of(files), clients, verifyClients, protocols, ciphers);
    }

    private Optional<String> password() throws ConfigFault {
        Optional<String> password = values.optional(KEY_PASSWORD);
        if (password.filter(ValueText::hasSyntax).isPresent()) {
            values.warn(values.located(
                    KEY_PASSWORD.key() + " is taken as it is written: quotes, a comment or ${NAME} are part of the"
                            + " password; remove them if they are not",
                    KEY_PASSWORD));
        }
        return password;
    }

    private NamedFile named(Setting<Path> setting, Optional<Path> path) throws ConfigFault {
        if (path.isEmpty()) {
            throw values.fault(
                    setting.key() + " is missing; expected " + setting.form() + ", as " + TEST_MODE.key() + " is false",
                    TEST_MODE);
        }
        return new NamedFile(setting.key(), path.get());
    }

    private static Setting<Boolean> flag(String key, boolean defaultValue) {
        return add(Setting.of(key, Boolean.toString(defaultValue), Values.FLAG, Values::flag));
    }

    private static Setting<Path> file(String key) {
        return add(Setting.path(key, "", FILE_FORM));
    }

    private static Setting<List<String>> list(String key, String form) {
        return add(Setting.of(key, "", form, Values::list).with(Setting.Syntax.COMMA_LIST));
    }

    private static <T> Setting<T> add(Setting<T> setting) {
        KNOWN.put(setting.key(), setting);
        return setting;
    }
}
