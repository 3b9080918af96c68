package io.github.raftns.lab.process;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes a Java main class to run as a child process.
 *
 * @param wrapper the command that runs the JVM, such as one that enters a namespace; it must turn into the JVM and not
 *     wait for it
 * @param classPath all of it
 * @param flags of the JVM, memory and {@code -D} included
 * @param mainClass fully qualified
 * @param arguments of the main class
 */
public record JavaProgram(
        List<String> wrapper, String classPath, List<String> flags, String mainClass, List<String> arguments) {
    /** Children are many, small and short-lived, on few cores: quick to start counts, peak speed does not. */
    public static final List<String> SMALL = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    public JavaProgram {
        wrapper = List.copyOf(wrapper);
        flags = List.copyOf(flags);
        arguments = List.copyOf(arguments);
    }

    public JavaProgram(String classPath, List<String> flags, String mainClass, List<String> arguments) {
        this(List.of(), classPath, flags, mainClass, arguments);
    }

    /** The same, with other classes. */
    public JavaProgram withClassPath(String other) {
        return new JavaProgram(wrapper, other, flags, mainClass, arguments);
    }

    JavaProgram withFlags(String... more) {
        return new JavaProgram(
                wrapper,
                classPath,
                Stream.concat(flags.stream(), Stream.of(more)).toList(),
                mainClass,
                arguments);
    }

    /** The same, run by that command. */
    public JavaProgram within(List<String> other) {
        return new JavaProgram(other, classPath, flags, mainClass, arguments);
    }

    /**
     * The command line, with the guard that ends the child when it should end.
     *
     * @param temporary for what a killed child leaves behind
     */
    List<String> words(Path lifeGuardJar, Path temporary, Duration lifetimeMax) {
        List<String> words = new ArrayList<>(wrapper);
        words.add(TestJvm.java());
        words.addAll(SMALL);
        words.add("-Djava.io.tmpdir=" + temporary);
        words.addAll(flags);
        words.add("-cp");
        words.add(classPath + File.pathSeparator + lifeGuardJar);
        words.add(ChildMain.class.getName());
        words.add(Long.toString(lifetimeMax.toSeconds()));
        words.add(mainClass);
        words.addAll(arguments);
        return words;
    }
}
