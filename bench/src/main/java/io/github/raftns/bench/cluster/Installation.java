package io.github.raftns.bench.cluster;

import io.github.raftns.lab.process.TestJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Says how the benchmarks run a server: where, as which user, and with which jars and flags for a node.
 *
 * @param directory takes the servers' files, and belongs to their user
 * @param wrapper the command that runs a JVM as that user; empty for the user of this JVM
 * @param nodeFlags the JVM flags of a node, without the largest size of its heap
 * @param flagsWithoutArchive the same, as the start script gives them before a class archive is recorded
 * @param nodeEnvironment what the start script exports for a node, each as {@code NAME=VALUE}
 */
public record Installation(
        Path directory,
        List<String> wrapper,
        String nodeClassPath,
        List<String> nodeFlags,
        List<String> flagsWithoutArchive,
        List<String> nodeEnvironment,
        List<String> nsCommand) {
    /** Reads what {@code bin/bench} has prepared in this directory. Its files have one word on each line. */
    public static Installation read(Path directory) throws IOException {
        List<String> command = Files.readAllLines(directory.resolve("node-command"));
        return new Installation(
                directory,
                Files.readAllLines(directory.resolve("wrapper")),
                classPath(command.get(command.lastIndexOf("-cp") + 1)),
                flags(command),
                flags(Files.readAllLines(directory.resolve("node-command-without-archive"))),
                Files.readAllLines(directory.resolve("node-environment")),
                Files.readAllLines(directory.resolve("ns-command")));
    }

    private static List<String> flags(List<String> command) {
        return command.subList(1, command.lastIndexOf("-cp")).stream()
                .filter(flag -> !flag.startsWith("-Xmx"))
                .toList();
    }

    /** With a class archive, the script names a file that holds the class path in quotes. */
    private static String classPath(String argument) throws IOException {
        if (!argument.startsWith("@")) {
            return argument;
        }
        String quoted = Files.readString(Path.of(argument.substring(1))).strip();
        return quoted.substring(1, quoted.length() - 1).replaceAll("\\\\(.)", "$1");
    }

    /** Runs nodes from the class path of this JVM, where the logging rules of the tests may hide those of the node. */
    public static Installation ofThisJvm() {
        List<String> flags = List.of("-XX:+UseG1GC", "-Dlogback.configurationFile=logback.xml");
        List<String> ns = List.of(
                TestJvm.javaHome().resolve("bin/java").toString(),
                "-cp",
                TestJvm.classPath(),
                "io.github.raftns.cli.NsMain");
        return new Installation(TestJvm.buildDirectory(), List.of(), TestJvm.classPath(), flags, flags, List.of(), ns);
    }

    /** Returns the installation as it is if nobody has run {@code bin/record-classes}. */
    Installation withoutArchive() {
        return new Installation(
                directory,
                wrapper,
                nodeClassPath,
                flagsWithoutArchive,
                flagsWithoutArchive,
                nodeEnvironment,
                nsCommand);
    }

    /** Returns the command that runs a node's JVM. Stock servers must not get its environment. */
    List<String> nodeWrapper() {
        return Stream.of(wrapper, List.of("env"), nodeEnvironment)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns a class path with these jars that the servers' user can read, unlike root's Maven repository. */
    String readable(String classPath) {
        if (wrapper.isEmpty()) {
            return classPath;
        }
        try {
            Path copies = Files.createDirectories(directory.resolve("jars"));
            StringJoiner copied = new StringJoiner(File.pathSeparator);
            for (String jar : classPath.split(File.pathSeparator, -1)) {
                Path copy = copies.resolve(Path.of(jar).getFileName());
                if (Files.notExists(copy)) {
                    Files.write(copy, Files.readAllBytes(Path.of(jar))); // a plain copy would keep the permissions
                }
                copied.add(copy.toString());
            }
            return copied.toString();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
