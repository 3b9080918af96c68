package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the keys that options, system properties and environment variables set, and the names that match no key. */
final class Overrides {
    private static final String PREFIX = "RAFTNS_";

    /**
     * The variable that replaces the default of {@code raft.dataDir}. A container image sets this one, because the
     * key's own variable would override the user's file.
     */
    static final String DEFAULT_DATA_DIR = PREFIX + "DEFAULT_DATA_DIR";

    /** The variables of the scripts in {@code bin/}, without the prefix. A test compares them with the scripts. */
    private static final Set<String> OF_SCRIPTS =
            Set.of("BUILD", "HEAP", "HOME", "JAVA_OPTS", "NODE_CLASSPATH", "NODE_MAIN", "NS_CLASSPATH");

    /** Matches {@code NAME=value} for what Kubernetes sets for a Service named {@code raftns} or {@code raftns-*}. */
    private static final Pattern OF_KUBERNETES = Pattern.compile(
            "\\w*_(SERVICE_HOST=|SERVICE_PORT\\w*=|PORT_\\d+_(TCP|UDP|SCTP)\\w*=|PORT=(tcp|udp|sctp)://).*");

    private static final Pattern WORD_BOUNDARY = Pattern.compile("([a-z0-9])([A-Z])");

    private final Set<String> keys;
    private final List<Assignment> assignments = new ArrayList<>();
    private final List<UnknownName> unknown = new ArrayList<>();

    Overrides(ProcessInputs inputs, Set<String> keys) {
        this.keys = keys;
        new TreeMap<>(inputs.options()).forEach((key, text) -> add(new Assignment(key, text, ValueSource.option(key))));
        for (String key : new TreeSet<>(inputs.system().stringPropertyNames())) {
            if (keys.contains(key)
                    || key.startsWith("raft.")
                    || key.startsWith(TlsProperties.PREFIX)
                    || UnknownName.hasLettersOfCriticalKey(key)) {
                add(new Assignment(key, inputs.system().getProperty(key), ValueSource.systemProperty(key)));
            }
        }
        addVariables(inputs.environment());
    }

    /** Returns the variable that sets a key: {@code raft.dataDir} has {@code RAFTNS_RAFT_DATA_DIR}. */
    static String variable(String key) {
        return PREFIX
                + WORD_BOUNDARY
                        .matcher(key)
                        .replaceAll("$1_$2")
                        .replace('.', '_')
                        .toUpperCase(Locale.ROOT);
    }

    /** Returns the assignments to known keys, the strongest source first. */
    List<Assignment> assignments() {
        return List.copyOf(assignments);
    }

    /** Returns each name that seems meant for a node but matches no key. */
    List<UnknownName> unknown() {
        return List.copyOf(unknown);
    }

    private void add(Assignment assignment) {
        if (keys.contains(assignment.key())) {
            assignments.add(assignment);
        } else {
            unknown.add(UnknownName.ofKey(assignment, keys));
        }
    }

    private void addVariables(Map<String, String> environment) {
        Map<String, String> keyByVariable = new TreeMap<>();
        keys.forEach(key -> keyByVariable.put(variable(key), key));
        new TreeMap<>(environment).forEach((name, text) -> {
            if (!name.startsWith(PREFIX)
                    || name.equals(DEFAULT_DATA_DIR)
                    || OF_SCRIPTS.contains(withoutPrefix(name))
                    || OF_KUBERNETES.matcher(name + "=" + text).matches()) {
                return;
            }
            String key = keyByVariable.get(name);
            if (key == null) {
                Optional<String> nearest = nearestVariable(name, keyByVariable.keySet());
                unknown.add(new UnknownName(
                        "unknown variable " + Printable.excerpt(name) + " is ignored" + UnknownName.hint(nearest),
                        nearest.map(keyByVariable::get)));
            } else {
                assignments.add(new Assignment(key, text, ValueSource.variable(name)));
            }
        });
    }

    /** Compares without the prefix, which would make all short names seem near to each other. */
    private static Optional<String> nearestVariable(String name, Set<String> variables) {
        List<String> known = Stream.concat(
                        variables.stream().map(Overrides::withoutPrefix),
                        OF_SCRIPTS.stream().sorted())
                .toList();
        return UnknownName.nearest(withoutPrefix(name), known).map(nearest -> PREFIX + nearest);
    }

    private static String withoutPrefix(String variable) {
        return variable.substring(PREFIX.length());
    }
}
