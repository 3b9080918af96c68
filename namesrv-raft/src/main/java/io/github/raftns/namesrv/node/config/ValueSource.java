package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.Printable;
import java.nio.file.Path;
import java.util.Optional;

/** Says where a value came from, in the words that messages and {@code mqnamesrv --show-origin} use. */
record ValueSource(Kind kind, String text) {
    /** The sources, the strongest first. */
    enum Kind {
        OPTION,
        SYSTEM_PROPERTY,
        VARIABLE,
        FILE,
        /** A constant, or a value that is derived from something else. */
        DEFAULT
    }

    static final ValueSource DEFAULT = new ValueSource(Kind.DEFAULT, "default");

    static ValueSource option(String key) {
        return new ValueSource(Kind.OPTION, "option -D" + Printable.excerpt(key));
    }

    static ValueSource systemProperty(String key) {
        return new ValueSource(Kind.SYSTEM_PROPERTY, "system property -D" + Printable.excerpt(key));
    }

    static ValueSource variable(String name) {
        return new ValueSource(Kind.VARIABLE, "variable " + name);
    }

    static ValueSource line(Path file, int number) {
        return new ValueSource(Kind.FILE, file + ":" + number);
    }

    static ValueSource derivedFrom(String source) {
        return new ValueSource(Kind.DEFAULT, "derived from " + source);
    }

    boolean overrides(ValueSource other) {
        return kind.compareTo(other.kind) < 0;
    }

    /** Returns the text of an option, system property or variable, since these override the file. */
    Optional<String> overrideOfFile() {
        return kind.compareTo(Kind.FILE) < 0 ? Optional.of(text) : Optional.empty();
    }

    @Override
    public String toString() {
        return text;
    }
}
