package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.request.access.AccessMode;
import io.github.raftns.namesrv.request.access.AccessPolicy;
import io.github.raftns.namesrv.request.access.BrokerScope;
import io.github.raftns.namesrv.request.access.Identity;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.rpc.auth.Credentials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the file that {@code raft.accessPolicy} names. Its syntax is that of a node's file, but it is stricter: an
 * unknown, repeated or missing line is a fault, because ignoring it could open or close the cluster.
 */
public final class AccessPolicyFile {
    private static final String MODE = "mode";
    private static final String ANONYMOUS = "anonymous";
    private static final String MEMBERS_KEY = "members.key";
    private static final String BROKERS_KEY = "brokers.accessKey";
    private static final String BROKERS_SECRET = "brokers.secret";
    private static final List<String> GENERAL = List.of(MODE, ANONYMOUS, MEMBERS_KEY, BROKERS_KEY, BROKERS_SECRET);

    private static final String ROLE = "role";
    private static final String SECRET = "secret";
    private static final String SECOND_SECRET = "secondSecret";
    private static final String REQUIRE_TLS = "requireTls";
    private static final String CLUSTERS = "clusters";
    private static final String PREFIXES = "brokerPrefixes";
    private static final String NAMES = "brokerNames";
    private static final List<String> OF_KEY =
            List.of(ROLE, SECRET, SECOND_SECRET, REQUIRE_TLS, CLUSTERS, PREFIXES, NAMES);
    private static final List<String> OF_CERTIFICATE = List.of(ROLE, CLUSTERS, PREFIXES, NAMES);

    private static final String KEY_NAME = "[A-Za-z0-9_.@-]{1,128}";
    private static final Pattern KEY_LINE = Pattern.compile("key\\.(" + KEY_NAME + ")\\.(\\w+)");
    private static final Pattern CERTIFICATE_LINE = Pattern.compile("cert\\.([\\p{L}\\p{N} _.@:*-]{1,253})\\.(\\w+)");

    private static final int SECRET_LENGTH_MIN = 8;
    /** The secret in the {@code conf/tools.yml} of every RocketMQ release. */
    private static final String SAMPLE_SECRET = "12345678";

    private final Path path;
    private final PolicyLines general = new PolicyLines();
    private final SortedMap<String, PolicyLines> keyLines = new TreeMap<>();
    private final SortedMap<String, PolicyLines> certificateLines = new TreeMap<>();

    private AccessPolicyFile(Path path) {
        this.path = path;
    }

    /** @throws ConfigFault when the file cannot be read */
    public static byte[] content(Path path) throws ConfigFault {
        return PropertiesFile.bytes(path);
    }

    /** @throws ConfigFault with the line and the cause, and never with a value */
    public static AccessPolicy parse(Path path, byte[] content) throws ConfigFault {
        AccessPolicyFile file = new AccessPolicyFile(path);
        for (Assignment line : PropertiesFile.of(path, content, Map.of()).assignments()) {
            file.add(line);
        }
        return file.policy();
    }

    private void add(Assignment line) throws ConfigFault {
        if (line.unreadable().isPresent()) {
            throw line.unreadable().get();
        }
        Matcher key = KEY_LINE.matcher(line.key());
        Matcher certificate = CERTIFICATE_LINE.matcher(line.key());
        if (GENERAL.contains(line.key())) {
            general.add(line.key(), line);
        } else if (key.matches() && OF_KEY.contains(key.group(2))) {
            keyLines.computeIfAbsent(key.group(1), name -> new PolicyLines()).add(key.group(2), line);
        } else if (certificate.matches() && OF_CERTIFICATE.contains(certificate.group(2))) {
            certificateLines
                    .computeIfAbsent(certificate.group(1).toLowerCase(Locale.ROOT), name -> new PolicyLines())
                    .add(certificate.group(2), line);
        } else {
            // The line is not shown, since it may be a secret that lacks its equals sign.
            throw new ConfigFault("this line is unknown; expected " + String.join(", ", GENERAL)
                            + ", key.NAME." + String.join("|", OF_KEY) + " or cert.NAME."
                            + String.join("|", OF_CERTIFICATE))
                    .at(line.origin());
        }
    }

    private AccessPolicy policy() throws ConfigFault {
        AccessMode mode = general.constant(MODE, AccessMode.class)
                .orElseThrow(
                        () -> new ConfigFault(path + ": mode is missing; add mode=off, mode=audit or mode=enforce"));
        Role anonymous = general.constant(ANONYMOUS, Role.class)
                .orElseThrow(
                        () -> new ConfigFault(
                                path
                                        + ": anonymous is missing; give callers without a key or certificate a role, as in anonymous=reader"));
        if (anonymous == Role.ADDRESS_WRITER) {
            throw general.fault(
                    ANONYMOUS, "cannot be address-writer, which needs " + NAMES + "; give that role to a key");
        }
        SortedMap<String, Identity> keys = new TreeMap<>();
        for (Map.Entry<String, PolicyLines> key : keyLines.entrySet()) {
            keys.put(key.getKey(), key(key.getKey(), key.getValue()));
        }
        SortedMap<String, Identity> certificates = new TreeMap<>();
        for (Map.Entry<String, PolicyLines> certificate : certificateLines.entrySet()) {
            certificates.put(certificate.getKey(), certificate(certificate.getKey(), certificate.getValue()));
        }
        return new AccessPolicy(mode, anonymous, keys, certificates, forMembers(keys), forBrokers(keys));
    }

    private static Identity key(String name, PolicyLines lines) throws ConfigFault {
        Role role = role("key." + name, lines);
        List<String> secrets = new ArrayList<>();
        secrets.add(strongSecret(lines, SECRET).orElseThrow(() -> lines.missing("key." + name + "." + SECRET)));
        strongSecret(lines, SECOND_SECRET).ifPresent(secrets::add);
        boolean requiresTls = lines.value(REQUIRE_TLS, Values.FLAG, text -> Values.flag(ValueText.unquoted(text)))
                .orElse(role == Role.ADMIN);
        return new Identity("key " + name, role, scope(role, lines), requiresTls, secrets);
    }

    private static Identity certificate(String name, PolicyLines lines) throws ConfigFault {
        Role role = role("cert." + name, lines);
        return new Identity("certificate " + name, role, scope(role, lines), true, List.of());
    }

    private static Role role(String prefix, PolicyLines lines) throws ConfigFault {
        return lines.constant(ROLE, Role.class).orElseThrow(() -> lines.missing(prefix + "." + ROLE));
    }

    private static BrokerScope scope(Role role, PolicyLines lines) throws ConfigFault {
        for (String limit : List.of(CLUSTERS, PREFIXES)) {
            if (role != Role.BROKER && lines.has(limit)) {
                throw lines.fault(limit, "can limit only the role broker; remove the line, or change the role");
            }
        }
        if (role != Role.ADDRESS_WRITER && lines.has(NAMES)) {
            throw lines.fault(NAMES, "can limit only the role address-writer; remove the line, or change the role");
        }
        if (role == Role.ADDRESS_WRITER && lines.list(NAMES).isEmpty()) {
            throw lines.fault(
                    ROLE,
                    "is address-writer, so it needs a line " + NAMES
                            + "; list the broker names whose outer addresses it may change");
        }
        return new BrokerScope(lines.list(CLUSTERS), lines.list(PREFIXES), lines.list(NAMES));
    }

    private static Optional<String> strongSecret(PolicyLines lines, String attribute) throws ConfigFault {
        Optional<String> secret = secret(lines, attribute);
        if (secret.filter(text -> text.length() < SECRET_LENGTH_MIN || text.equals(SAMPLE_SECRET))
                .isPresent()) {
            throw lines.fault(
                    attribute,
                    "is shorter than " + SECRET_LENGTH_MIN
                            + " characters, or is RocketMQ's public sample; choose a long, random secret");
        }
        return secret;
    }

    private static Optional<String> secret(PolicyLines lines, String attribute) throws ConfigFault {
        return lines.value(attribute, "the secret alone, without quotes, a comment or ${NAME}", text -> {
            if (text.isBlank() || ValueText.hasSyntax(text)) {
                throw new IllegalArgumentException("it is unclear which characters are the secret");
            }
            return Values.printable(text);
        });
    }

    private Optional<String> keyName(String attribute) throws ConfigFault {
        return general.value(attribute, "an access key of letters, digits and _.@-", text -> {
            String name = ValueText.unquoted(text);
            if (!name.matches(KEY_NAME)) {
                throw new IllegalArgumentException("not the name of a key");
            }
            return name;
        });
    }

    private Optional<Credentials> forMembers(Map<String, Identity> keys) throws ConfigFault {
        Optional<String> name = keyName(MEMBERS_KEY);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Identity key = keys.get(name.get());
        if (key == null || key.role() != Role.OPERATOR || key.requiresTls()) {
            throw general.fault(
                    MEMBERS_KEY, "must name a key of this file that has the role operator and does not require TLS");
        }
        return Optional.of(new Credentials(name.get(), key.secrets().get(0)));
    }

    private Optional<Credentials> forBrokers(Map<String, Identity> keys) throws ConfigFault {
        Optional<String> name = keyName(BROKERS_KEY);
        Optional<String> secret = secret(general, BROKERS_SECRET);
        if (name.isPresent() != secret.isPresent()) {
            throw name.isPresent()
                    ? general.fault(BROKERS_KEY, "needs a line " + BROKERS_SECRET + "=...; add one")
                    : general.fault(BROKERS_SECRET, "needs a line " + BROKERS_KEY + "=...; add one");
        }
        if (keys.values().stream()
                .anyMatch(key -> secret.filter(key.secrets()::contains).isPresent())) {
            throw general.fault(
                    BROKERS_SECRET,
                    "is also the secret of a key, whose signature every broker would then get; choose another secret");
        }
        return name.map(accessKey -> new Credentials(accessKey, secret.orElseThrow()));
    }
}
