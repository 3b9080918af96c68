package io.github.raftns.client.cli;

import io.github.raftns.rpc.auth.Credentials;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads an access key and its secret from a file in the form of RocketMQ's {@code conf/tools.yml}, so that one file serves
 * both {@code ns} and {@code mqadmin}. It knows only as much YAML as those two lines need, and also takes {@code =} for
 * the colon. No message repeats a line, since it may hold the secret.
 */
final class CredentialsFile {
    private static final int BYTES_MAX = 64 << 10;
    private static final String ACCESS_KEY = "accessKey";
    private static final String SECRET_KEY = "secretKey";
    private static final Pattern SKIPPED = Pattern.compile("[\\h\\x1a]*(#.*|---\\h*)?");

    /** The groups are the name, and the value in double quotes, in single quotes or in none. */
    private static final Pattern LINE = Pattern.compile("\\h*(" + ACCESS_KEY + "|" + SECRET_KEY + ")\\h*[:=]\\h*+"
            + "(?:\"([^\"\\\\]+)\"|'([^']+)'|([^\"'#].*?))(?:\\h+#.*|\\h*)");

    private CredentialsFile() {}

    static Credentials read(Path file) throws CliFailure {
        Map<String, String> values = new HashMap<>();
        List<String> lines = TextFile.read(file, "credentials file", BYTES_MAX, "give one like RocketMQ's tools.yml")
                .lines()
                .toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (SKIPPED.matcher(line).matches()) {
                continue;
            }
            Matcher entry = LINE.matcher(line);
            if (!entry.matches() || value(entry).isBlank()) {
                throw new CliFailure(file + ":" + number + ": expected 'accessKey: NAME' or 'secretKey: SECRET'");
            }
            if (values.put(entry.group(1), value(entry)) != null) {
                throw new CliFailure(file + ":" + number + ": " + entry.group(1) + " is given twice; remove one line");
            }
        }
        for (String name : List.of(ACCESS_KEY, SECRET_KEY)) {
            if (!values.containsKey(name)) {
                throw new CliFailure(file + " has no line '" + name + ": ...'; add one");
            }
        }
        return new Credentials(values.get(ACCESS_KEY), values.get(SECRET_KEY));
    }

    private static String value(Matcher entry) {
        return Stream.of(entry.group(2), entry.group(3), entry.group(4))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }
}
