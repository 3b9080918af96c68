package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.FileText;
import io.github.raftns.rpc.model.Lookalikes;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the lines of a properties file as people save it. The syntax is that of {@link Properties}, which resolves the
 * escapes but knows no line numbers, repeated keys or encodings. In addition, a comment may follow any value but a
 * secret, and the invisible spaces that editors and web pages leave count as plain ones.
 */
final class PropertiesFile {
    private static final int BYTES_MAX = 1 << 20;

    private static final Pattern KEY = Pattern.compile("((?:[^\\\\=:" + ValueText.SPACES + "]++|\\\\.)*+)["
            + ValueText.SPACES + "]*+([=:]?)[" + ValueText.SPACES + "]*+");

    /** Matches a value up to the {@code #} of its comment, which follows the closing quote or a space. */
    private static final Pattern BEFORE_COMMENT = Pattern.compile(
            "(?:\"[^\"]*\"|'[^']*'|)(?=#)|(?:\"[^\"]*\"|'[^']*'|(?![\"'])).*?[" + ValueText.SPACES + "](?=#)",
            Pattern.DOTALL);

    private final Path path;
    private final Map<String, Setting<?>> known;
    private final FileText content;

    private PropertiesFile(Path path, Map<String, Setting<?>> known, byte[] bytes) throws ConfigFault {
        this.path = path;
        this.known = known;
        this.content = FileText.decode(bytes).orElseThrow(() -> fault(FileText.NOT_TEXT));
    }

    /** @param known the keys that belong in this file */
    static PropertiesFile read(Path path, Map<String, Setting<?>> known) throws ConfigFault {
        return of(path, bytes(path), known);
    }

    /** Decodes bytes that have already been read from the file. */
    static PropertiesFile of(Path path, byte[] bytes, Map<String, Setting<?>> known) throws ConfigFault {
        return new PropertiesFile(path, known, bytes);
    }

    static byte[] bytes(Path path) throws ConfigFault {
        String name = "configuration file " + path;
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new ConfigFault(name + " is not a properties file: it is larger than 1 MiB");
            }
            return bytes;
        } catch (NoSuchFileException missing) {
            throw new ConfigFault(name + " does not exist", missing);
        } catch (AccessDeniedException denied) {
            throw new ConfigFault(name + " cannot be read by this user", denied);
        } catch (IOException unreadable) {
            throw new ConfigFault(name + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    /** Returns every assignment in the order of the file, repeated and unknown keys included. */
    List<Assignment> assignments() throws ConfigFault {
        List<Assignment> assignments = new ArrayList<>();
        List<String> lines = content.text().lines().map(ValueText::stripLeading).toList();
        int next = 0;
        while (next < lines.size()) {
            int number = next + 1;
            String line = lines.get(next++);
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
                continue;
            }
            line = withoutComment(line);
            while (isContinued(line)) {
                line = line.substring(0, line.length() - 1);
                line = withoutComment(next < lines.size() ? joined(line, lines.get(next++)) : line);
            }
            assignments.add(assignment(line, number));
        }
        return assignments;
    }

    private String withoutComment(String line) {
        Matcher key = key(line);
        if (Secrets.isSecret(key.group(1))) {
            return line;
        }
        Matcher value = BEFORE_COMMENT.matcher(line).region(key.end(), line.length());
        String kept = value.lookingAt() ? line.substring(0, value.end()) : line;
        return isList(line) ? ValueText.strip(kept) : kept; // a list goes on even if spaces follow the backslash
    }

    /** Appends a continuation line. In a list, a line that is commented out is skipped. */
    private String joined(String line, String next) {
        if (isList(line) && next.startsWith("#")) {
            return ValueText.strip(next).endsWith("\\") ? line + "\\" : line;
        }
        return line + next;
    }

    private boolean isList(String line) {
        Setting<?> setting = known.get(key(line).group(1));
        return setting != null && setting.syntax().isList();
    }

    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private Assignment assignment(String line, int number) throws ConfigFault {
        Matcher key = key(line);
        Setting<?> setting = known.get(key.group(1));
        String value = line.substring(key.end());
        String shown = setting == null ? "" : " (" + setting.key() + ")";
        Optional<ConfigFault> unreadable = Optional.empty();
        if (!content.isCertain(key.group(1) + value)) {
            unreadable = Optional.of(fault("is not UTF-8 text, and line " + number + shown + " has characters that"
                    + " differ between encodings such as GBK and Latin-1; save the file as UTF-8"));
        }
        // Such a key may be a known one with a full-width space or equals sign, or the file may be no text at all.
        if (!content.isCertain(key.group(1))) {
            throw unreadable.orElseThrow();
        }
        // The line is not shown, because what is taken for its key may end with a secret.
        Optional<String> mistyped = Lookalikes.problem(key.group(1))
                .or(() -> key.group(2).isEmpty() ? Lookalikes.problemAtStart(value) : Optional.empty());
        if (mistyped.isPresent()) {
            throw new ConfigFault("this line " + mistyped.get()).at(ValueSource.line(path, number));
        }
        try {
            return new Assignment(
                    unescaped(key.group(1)), unescaped(value), ValueSource.line(path, number), unreadable);
        } catch (IllegalArgumentException badEscape) {
            throw new ConfigFault(
                    "configuration file " + path + " is not a properties file: line " + number + shown
                            + " has \\u without four hexadecimal digits; write a backslash as \\\\",
                    badEscape);
        }
    }

    /** Returns a match whose groups are the key and the separator, if any, and which ends where the value begins. */
    private static Matcher key(String line) {
        Matcher key = KEY.matcher(line);
        if (!key.lookingAt()) {
            throw new IllegalStateException("every part of the pattern is optional");
        }
        return key;
    }

    private static String unescaped(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader("key=" + text));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return properties.getProperty("key");
    }

    private ConfigFault fault(String problem) {
        return new ConfigFault("configuration file " + path + " " + problem);
    }
}
