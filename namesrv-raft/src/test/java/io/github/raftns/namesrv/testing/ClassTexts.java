package io.github.raftns.namesrv.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Reads the string constants of a library's classes, for code that matches the text of its messages. */
public final class ClassTexts {
    private ClassTexts() {}

    /** Returns the files of these classes and their nested ones as one text, in which ASCII constants are readable. */
    public static String of(Class<?>... types) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Class<?> type : types) {
            try (InputStream file =
                    type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                text.append(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1));
            }
            text.append(of(type.getDeclaredClasses()));
        }
        return text.toString();
    }
}
