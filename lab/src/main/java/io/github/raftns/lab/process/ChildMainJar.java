package io.github.raftns.lab.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Packs {@link ChildMain} alone, so that a stock class path gets one class of ours and nothing else. */
final class ChildMainJar {
    private ChildMainJar() {}

    /** Writes the jar into the directory. */
    static Path writeInto(Path directory) {
        Path jar = directory.resolve("life-guard.jar");
        String entry = ChildMain.class.getName().replace('.', '/') + ".class";
        try (InputStream code = ChildMain.class.getClassLoader().getResourceAsStream(entry);
                OutputStream file = Files.newOutputStream(jar);
                JarOutputStream packed = new JarOutputStream(file)) {
            if (code == null) {
                throw new IllegalStateException(entry + " is not on the class path of the tests");
            }
            packed.putNextEntry(new JarEntry(entry));
            code.transferTo(packed);
            packed.closeEntry();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return jar;
    }
}
