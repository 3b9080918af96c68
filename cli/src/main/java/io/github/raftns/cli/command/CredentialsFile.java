package io.github.raftns.cli.command;

import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.model.FileText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads an access key and its secret from a file like RocketMQ's {@code conf/tools.yml}, so that one file serves both
 * {@code ns} and {@code mqadmin}. It accepts YAML or JSON with the two keys, and falls back to lines of the form
 * {@code key=value} or {@code key:value}. No error message quotes a line, since it may hold the secret.
 */
final class CredentialsFile {
    private static final int BYTES_MAX = 64 << 10;
    private static final List<String> KEYS = List.of("accessKey", "secretKey");
    private static final Pattern SKIPPED = Pattern.compile("[\\h\\x1a]*(#.*|---\\h*)?");

    /** The groups are the name, and the value in double quotes, in single quotes or in none. */
    private static final Pattern LINE =
            Pattern.compile("\\h*([\\w.-]+)\\h*[:=]\\h*+(?:\"([^\"\\\\]+)\"|'([^']+)'|([^\"'#].*?))(?:\\h+#.*|\\h*)");

    private static final String BLANKS_AROUND_VALUE = "(?m)(?<=Key:)[\\h&&[^ \\t]]++|[\\h&&[^ \\t]]++(?=\\h*+(#|$))";

    private CredentialsFile() {}

    static Credentials read(Path file) throws CliFailure {
        FileText text = TextFile.read(file, "credentials file", BYTES_MAX, "give one like RocketMQ's tools.yml");
        // YAML would take a no-break or an ideographic space for a part of the value.
        Map<String, String> values = fromYaml(text.text().replaceAll(BLANKS_AROUND_VALUE, " "));
        if (values.size() < KEYS.size()) {
            values = fromLines(file, text.text().lines().toList());
        }
        for (String key : KEYS) {
            if (!values.containsKey(key)) {
                throw new CliFailure(file + " has no line '" + key + ": ...'; add one");
            }
            if (!text.isCertain(values.get(key))) {
                throw new CliFailure(file + ": " + key + " " + TextFile.NOT_UNICODE);
            }
        }
        return new Credentials(values.get(KEYS.get(0)), values.get(KEYS.get(1)));
    }

    /** If a key is repeated, its last value counts, as it does for mqadmin. */
    private static Map<String, String> fromYaml(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setWarnOnDuplicateKeys(false);
        DumperOptions unused = new DumperOptions();
        Object document;
        try {
            document = new Yaml(
                            new SafeConstructor(options), new Representer(unused), unused, options, new TextResolver())
                    .load(text);
        } catch (YAMLException | IllegalArgumentException notYaml) {
            return Map.of(); // The YAML error would quote the line. fromLines reports the line's number instead.
        }
        Map<String, String> values = new HashMap<>();
        for (String key : KEYS) {
            if (document instanceof Map<?, ?> entries && entries.get(key) instanceof String value && !value.isBlank()) {
                values.put(key, value);
            }
        }
        return values;
    }

    /** Keeps a secret such as {@code 0123} or {@code no} as a string, as the access policy does. */
    private static final class TextResolver extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.MERGE, MERGE, "<");
        }
    }

    private static Map<String, String> fromLines(Path file, List<String> lines) throws CliFailure {
        Map<String, String> values = new HashMap<>();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (SKIPPED.matcher(line).matches()) {
                continue;
            }
            Matcher entry = LINE.matcher(line);
            if (!entry.matches() || value(entry).isBlank()) {
                throw new CliFailure(file + ":" + number + ": expected 'accessKey: NAME' or 'secretKey: SECRET'");
            }
            values.put(entry.group(1), value(entry));
        }
        return values;
    }

    private static String value(Matcher entry) {
        return Stream.of(entry.group(2), entry.group(3), entry.group(4))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }
}
