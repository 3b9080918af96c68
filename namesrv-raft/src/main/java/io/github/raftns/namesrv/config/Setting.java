package io.github.raftns.namesrv.config;

import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.rpc.model.Printable;

/**
 * Describes one key of the configuration file and parses its values.
 *
 * @param key as written in the file
 * @param defaultText the value when the key is absent or empty, in the form of the file; empty = no value, or one that
 *     follows from other keys
 * @param form what a value must look like, for error messages and the manual
 * @param why for a key without effect: why it has none; else empty
 */
record Setting<T>(String key, String defaultText, String form, Scope scope, String why, Reader<T> reader) {
    /** Turns the text of a value into the value. */
    @FunctionalInterface
    interface Reader<T> {
        /** @throws IllegalArgumentException when the text does not have the expected form */
        T read(String text);
    }

    static <T> Setting<T> of(String key, String defaultText, String form, Reader<T> reader) {
        return new Setting<>(key, defaultText, form, Scope.NODE, "", reader);
    }

    static Setting<Boolean> of(ClusterSetting setting) {
        return new Setting<>(
                setting.key(), Boolean.toString(setting.defaultValue()), Values.FLAG, Scope.CLUSTER, "", Values::flag);
    }

    static <T> Setting<T> withoutEffect(String key, String defaultText, String form, String why, Reader<T> reader) {
        return new Setting<>(key, defaultText, form, Scope.NONE, why, reader);
    }

    /**
     * The value that a text stands for, wherever it comes from.
     *
     * @throws ConfigFault that names key, value and form, on one line
     */
    T parse(String text) throws ConfigFault {
        try {
            return reader.read(Values.printable(text).trim());
        } catch (IllegalArgumentException | ArithmeticException wrong) {
            throw new ConfigFault(
                    key + "=" + Secrets.masked(key, Printable.excerpt(text)) + " is wrong; expected " + form, wrong);
        }
    }
}
