package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Printable;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Describes one key of the configuration file and parses its values.
 *
 * @param key as written in the file
 * @param defaultText the value when the key is absent or empty, in the form of the file; empty = no value, or one that
 *     follows from other keys
 * @param form what a value must look like, for error messages and the manual
 * @param why for a key without effect: why it has none; else empty
 */
record Setting<T>(
        String key, String defaultText, String form, Scope scope, String why, Syntax syntax, Reader<T> reader) {
    /** Says what {@link ValueText} does with a value before it is parsed. */
    enum Syntax {
        PLAIN,
        PATH,
        /** A list that is shown with commas. Like every list, it may be written with any separator. */
        COMMA_LIST,
        SEMICOLON_LIST;

        boolean isList() {
            return this == COMMA_LIST || this == SEMICOLON_LIST;
        }
    }

    /** Turns the text of a value into the value. */
    @FunctionalInterface
    interface Reader<T> {
        /** @throws IllegalArgumentException when the text does not have the expected form */
        T read(String text);
    }

    static <T> Setting<T> of(String key, String defaultText, String form, Reader<T> reader) {
        return new Setting<>(key, defaultText, form, Scope.NODE, "", Syntax.PLAIN, reader);
    }

    static Setting<Path> path(String key, String defaultText, String form) {
        return of(key, defaultText, form, Path::of).with(Syntax.PATH);
    }

    static Setting<Boolean> of(ClusterSetting setting) {
        return new Setting<>(
                setting.key(),
                Boolean.toString(setting.initialValue()),
                Values.FLAG,
                Scope.CLUSTER,
                "",
                Syntax.PLAIN,
                Values::flag);
    }

    static <T> Setting<T> withoutEffect(String key, String defaultText, String form, String why, Reader<T> reader) {
        return new Setting<>(key, defaultText, form, Scope.NONE, why, Syntax.PLAIN, reader);
    }

    Setting<T> with(Syntax other) {
        return new Setting<>(key, defaultText, form, scope, why, other, reader);
    }

    /**
     * Parses a value, whichever source it comes from.
     *
     * @throws ConfigFault that names the key, the value and the expected form, on one line
     */
    T parse(String text) throws ConfigFault {
        try {
            return reader.read(Values.printable(text).trim());
        } catch (InvalidPathException unmappable) {
            throw new ConfigFault(
                    key + "=" + Printable.excerpt(text) + " has characters that file names cannot have in this locale;"
                            + " start the node with LC_ALL=C.UTF-8",
                    unmappable);
        } catch (IllegalArgumentException | ArithmeticException wrong) {
            throw new ConfigFault(
                    key + "=" + Secrets.masked(key, Printable.excerpt(text)) + " is wrong; expected " + form, wrong);
        }
    }
}
