package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.Names;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.Printable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine;

/** Parses numbers, switches and choices. Picocli's own messages for them name Java's types and constants. */
public final class Converters {
    private static final int CHOICES_SHOWN_MAX = 6;

    private Converters() {}

    public static int toInt(String text) {
        return (int) wholeNumber(text, Integer.MAX_VALUE);
    }

    public static long toLong(String text) {
        return wholeNumber(text, Long.MAX_VALUE);
    }

    /** Reads the value in {@code --json=false}. An empty one is false, as in picocli. */
    public static boolean toBoolean(String text) {
        return !text.isEmpty() && oneOf(text, true, false);
    }

    /** Returns the choice with this name, in any case. */
    @SafeVarargs
    public static <T> T oneOf(String text, T... choices) {
        List<String> names = new ArrayList<>();
        for (T choice : choices) {
            if (choice.toString().equalsIgnoreCase(text)) {
                return choice;
            }
            names.add(shown(choice.toString()));
        }
        String question = NearNames.question(text, names);
        if (names.size() > CHOICES_SHOWN_MAX && !question.isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' is unknown" + question);
        }
        String last = names.remove(names.size() - 1);
        throw new IllegalArgumentException("'" + text + "' is not " + String.join(", ", names) + " or " + last);
    }

    /** Returns an enum constant's name in lower case. A setting's key, which has mixed case, stays unchanged. */
    private static String shown(String name) {
        return name.equals(name.toUpperCase(Locale.ROOT)) ? name.toLowerCase(Locale.ROOT) : name;
    }

    private static long wholeNumber(String text, long max) {
        BigInteger number;
        try {
            number = new BigInteger(text);
        } catch (NumberFormatException wrong) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number such as 20", wrong);
        }
        if (number.abs().compareTo(BigInteger.valueOf(max)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is not between 0 and " + max);
        }
        return number.longValue();
    }

    /** Parses a name. One that is too long with its escapes can only be the printed form of another. */
    public static <T> T name(String text, Function<String, T> form) {
        return converted(text.length() > Names.LENGTH_MAX ? Printable.unescaped(text) : text, form);
    }

    /** Parses an argument. picocli prints only the message of the exception that this throws, and not its class. */
    public static <T> T converted(String text, Function<String, T> form) {
        try {
            return form.apply(text);
        } catch (IllegalArgumentException wrong) {
            throw new CommandLine.TypeConversionException(wrong.getMessage());
        }
    }
}
