package io.github.raftns.namesrv.config;

import io.github.raftns.rpc.model.Printable;
import java.nio.file.Path;

/** Says where a value came from, in the words that messages and {@code mqnamesrv --show-origin} use. */
record Origin(Kind kind, String text) {
    /** The sources, the strongest first. */
    enum Kind {
        OPTION,
        SYSTEM_PROPERTY,
        VARIABLE,
        FILE,
        /** A constant, or a value that is derived from something else. */
        DEFAULT
    }

    static final Origin DEFAULT = new Origin(Kind.DEFAULT, "default");

    static Origin option(String key) {
        return new Origin(Kind.OPTION, "option -D" + Printable.excerpt(key));
    }

    static Origin systemProperty(String key) {
        return new Origin(Kind.SYSTEM_PROPERTY, "system property -D" + Printable.excerpt(key));
    }

    static Origin variable(String name) {
        return new Origin(Kind.VARIABLE, "variable " + name);
    }

    static Origin line(Path file, int number) {
        return new Origin(Kind.FILE, file + ":" + number);
    }

    static Origin derivedFrom(String source) {
        return new Origin(Kind.DEFAULT, "derived from " + source);
    }

    boolean overrides(Origin other) {
        return kind.compareTo(other.kind) < 0;
    }

    @Override
    public String toString() {
        return text;
    }
}
