package io.github.raftns.namesrv.node.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives each key its value from the strongest source that has one, and records that value with its origin. It also
 * collects the warnings of one reading.
 */
final class ConfigValues {
    private final ValueText valueText;
    private final List<Assignment> assignments; // the strongest source first
    private final SortedMap<String, Assignment> effective = new TreeMap<>();
    private final List<UnknownName> unknown;
    private final List<String> ignoredDemands = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private Optional<MissingPeers> missingPeers = Optional.empty();

    ConfigValues(Overrides overrides, ValueText valueText) {
        this.valueText = valueText;
        this.assignments = new ArrayList<>(overrides.assignments());
        this.unknown = new ArrayList<>(overrides.unknown());
    }

    /** Adds the lines of a file as the weakest source. Of two lines with one key the later applies, as in stock. */
    void addFile(List<Assignment> lines, Map<String, Setting<?>> known) {
        Map<String, Assignment> last = new LinkedHashMap<>();
        for (Assignment line : lines) {
            if (!known.containsKey(line.key())) {
                unknown.add(UnknownName.ofKey(line, known.keySet()));
                continue;
            }
            Assignment earlier = last.put(line.key(), line);
            if (earlier != null && !ValueText.strip(earlier.text()).equals(ValueText.strip(line.text()))) {
                warn(line.origin() + ": " + line.key() + " is given twice, and this line replaces " + earlier.origin()
                        + "; remove one of them");
            }
        }
        assignments.addAll(last.values());
    }

    /** Removes the system property of a key from the sources, and returns it. */
    Optional<Assignment> removeSystemProperty(String key) {
        Optional<Assignment> property = assignments.stream()
                .filter(given -> given.key().equals(key) && given.origin().kind() == ValueSource.Kind.SYSTEM_PROPERTY)
                .findFirst();
        property.ifPresent(assignments::remove);
        return property;
    }

    /** Returns the value from the strongest source, with quotes and references resolved. Empty values are skipped. */
    Optional<Assignment> explicit(Setting<?> setting) throws ConfigFault {
        for (Assignment given : assignments) {
            if (given.key().equals(setting.key())) {
                if (given.unreadable().isPresent() && setting.scope() != Scope.NONE) {
                    throw given.unreadable().get();
                }
                try {
                    String text = valueText.meant(setting, given.text());
                    if (!text.isEmpty()) {
                        return Optional.of(new Assignment(given.key(), text, given.origin()));
                    }
                } catch (ConfigFault unclear) {
                    throw unclear.at(given.origin());
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the explicit value or else the default, if the key has one. */
    <T> Optional<T> optional(Setting<T> setting) throws ConfigFault {
        Assignment assignment =
                explicit(setting).orElse(new Assignment(setting.key(), setting.defaultText(), ValueSource.DEFAULT));
        return assignment.text().isEmpty() ? Optional.empty() : Optional.of(use(setting, assignment));
    }

    /** Returns the value of a key that has a default. */
    <T> T value(Setting<T> setting) throws ConfigFault {
        return optional(setting).orElseThrow();
    }

    /** Parses a text and records it as the effective value. */
    <T> T use(Setting<T> setting, Assignment assignment) throws ConfigFault {
        try {
            T value = setting.parse(assignment.text());
            effective.put(setting.key(), assignment);
            return value;
        } catch (ConfigFault wrong) {
            throw wrong.at(assignment.origin());
        }
    }

    /** Records and returns the value of a key that no source sets and that follows from something else. */
    <T> T derived(Setting<?> setting, T value, String source) {
        effective.put(setting.key(), new Assignment(setting.key(), value.toString(), ValueSource.derivedFrom(source)));
        return value;
    }

    /** Returns the origin of a value that has been read or derived. */
    ValueSource origin(Setting<?> setting) {
        return effective.get(setting.key()).origin();
    }

    /** Prefixes the message with the origins of the given keys, all of which have been read. */
    String located(String message, Setting<?>... settings) {
        String places = Arrays.stream(settings)
                .filter(setting -> effective.containsKey(setting.key()))
                .map(this::origin)
                .filter(origin -> origin.kind() != ValueSource.Kind.DEFAULT)
                .map(ValueSource::text)
                .collect(Collectors.joining(" and "));
        return places.isEmpty() ? message : places + ": " + message;
    }

    /** Returns the fault of keys that contradict each other. */
    ConfigFault fault(String message, Setting<?>... settings) {
        return new ConfigFault(located(message, settings));
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    /** Returns the warnings about names that match no key. */
    List<String> unknown() {
        return unknown.stream().map(UnknownName::message).toList();
    }

    void reportIgnoredDemand(String error) {
        ignoredDemands.add(error);
    }

    void report(MissingPeers error) {
        missingPeers = Optional.of(error);
    }

    ConfigErrors errors() {
        return new ConfigErrors(
                unknown.stream()
                        .filter(UnknownName::isCritical)
                        .map(UnknownName::message)
                        .toList(),
                missingPeers,
                ignoredDemands);
    }

    List<String> warnings() {
        return Stream.concat(
                        unknown.stream().filter(name -> !name.isCritical()).map(UnknownName::message),
                        warnings.stream())
                .toList();
    }

    EffectiveValues effective() {
        return new EffectiveValues(effective.values());
    }
}
