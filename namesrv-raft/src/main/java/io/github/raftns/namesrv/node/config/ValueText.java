package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.ListText;
import io.github.raftns.rpc.model.Lookalikes;
import io.github.raftns.rpc.model.Printable;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Normalizes the text of a value before it is parsed, whichever source it comes from. It removes quotes, replaces
 * {@code ${NAME}} and a path's {@code ~}, and gives a list its usual separator. As in a shell, nothing is replaced
 * between single quotes.
 */
final class ValueText {
    /** For a character class: white space, no-break and zero-width spaces, and the byte-order mark of a joined file. */
    static final String SPACES = "\\s\\h\\u200b\\ufeff";

    private static final Pattern LEADING_SPACES = Pattern.compile("^[" + SPACES + "]+");
    private static final Pattern TRAILING_SPACES = Pattern.compile("(?<![" + SPACES + "])[" + SPACES + "]++\\z");

    /** Matches every opening of a reference. The groups are the name and the default of a well-formed one. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(?:([\\w.]+)(?::-([^{}]*))?})?");

    private static final Pattern BARE_REFERENCE = Pattern.compile("^\\$([A-Za-z_]\\w*)");
    private static final Pattern SYNTAX = Pattern.compile("^[\"'\u201c\u2018]|\\s#|\\$\\{");

    private final ProcessInputs inputs;

    ValueText(ProcessInputs inputs) {
        this.inputs = inputs;
    }

    /**
     * Returns the normalized text, which is empty if there is no value.
     *
     * @throws ConfigFault that names the key, the value and the cause
     */
    String meant(Setting<?> setting, String written) throws ConfigFault {
        if (Secrets.isSecret(setting.key())) {
            return written.trim(); // any character may be part of a password
        }
        String text = strip(written);
        try {
            return meant(setting.syntax(), text);
        } catch (IllegalArgumentException unclear) {
            if (setting.scope() == Scope.NONE) {
                return text; // a stock file may have ${ROCKETMQ_HOME} in a value that is never used
            }
            throw new ConfigFault(setting.key() + "=" + Printable.excerpt(text) + " " + unclear.getMessage(), unclear);
        }
    }

    /** Returns whether a text seems to have quotes, a comment or a reference. */
    static boolean hasSyntax(String text) {
        return SYNTAX.matcher(text).find();
    }

    static String strip(String text) {
        return TRAILING_SPACES.matcher(stripLeading(text)).replaceFirst("");
    }

    static String stripLeading(String text) {
        return LEADING_SPACES.matcher(text).replaceFirst("");
    }

    private String meant(Setting.Syntax syntax, String text) {
        Optional<String> mistyped =
                syntax == Setting.Syntax.PATH ? Lookalikes.problemAtStart(text) : Lookalikes.problem(text);
        if (mistyped.isPresent()) {
            throw new IllegalArgumentException(mistyped.get());
        }
        boolean literal = text.startsWith("'");
        return switch (syntax) {
            case PLAIN -> literal ? unquoted(text) : expanded(unquoted(text));
            case PATH -> literal ? unquoted(text) : path(unquoted(text));
            case COMMA_LIST -> list(text, ",");
            case SEMICOLON_LIST -> list(text, ";");
        };
    }

    /** A text that has separators but no item is left for the key's parser to refuse. */
    private String list(String text, String separator) {
        String items = String.join(separator, ListText.items(expanded(text)));
        return items.isEmpty() && (text.contains(",") || text.contains(";")) ? text : items;
    }

    /** @throws IllegalArgumentException when a quote is not closed at the end */
    static String unquoted(String text) {
        if (!text.startsWith("\"") && !text.startsWith("'")) {
            return text;
        }
        if (text.indexOf(text.charAt(0), 1) != text.length() - 1) {
            String notClosed =
                    "has a quote that is not closed at the end of the value; quote the whole value or none of it";
            throw new IllegalArgumentException(
                    Lookalikes.problem(text.substring(text.length() - 1)).orElse(notClosed));
        }
        return strip(text.substring(1, text.length() - 1));
    }

    private String path(String text) {
        String path = expanded(BARE_REFERENCE.matcher(text).replaceFirst("\\${$1}"));
        if (!path.startsWith("~")) {
            return path;
        }
        if (!path.equals("~") && !path.startsWith("~/")) {
            throw new IllegalArgumentException("begins with ~, which is understood only as ~/; write the full path");
        }
        Path home = inputs.home();
        if (!home.isAbsolute()) { // the JVM has "?" for a user id that has neither an account nor HOME
            throw new IllegalArgumentException(
                    "begins with ~, but this user has no home directory; write the full path");
        }
        return home + path.substring(1);
    }

    private String expanded(String text) {
        return REFERENCE.matcher(text).replaceAll(reference -> {
            String name = reference.group(1);
            if (name == null) {
                throw new IllegalArgumentException("has a ${ that is neither ${NAME} nor ${NAME:-default};"
                        + " correct it, or put the value in single quotes to keep it as it is");
            }
            return Matcher.quoteReplacement(
                    lookUp(name)
                            .or(() -> Optional.ofNullable(reference.group(2)))
                            .orElseThrow(
                                    () -> new IllegalArgumentException(
                                            "refers to " + name + ", but no environment"
                                                    + " variable or system property of that name has a value; set it, or write the value out")));
        });
    }

    private Optional<String> lookUp(String name) {
        return Stream.of(inputs.system().getProperty(name), inputs.environment().get(name))
                .filter(Objects::nonNull)
                .map(ValueText::strip)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }
}
