package io.github.raftns.lab.network;

import io.github.raftns.lab.process.Command;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Replaces DNS for child JVMs with a hosts file that they read at every lookup and that can be made to fail or hang.
 * Owned by the test thread.
 */
public final class HostNames {
    private final Path file;
    private final String good;

    private HostNames(Path file, String good) {
        this.file = file;
        this.good = good;
    }

    /** All these names mean this machine. */
    public static HostNames loopback(Path directory, List<String> names) {
        HostNames hosts = new HostNames(
                directory.resolve("hosts"),
                names.stream().map(name -> "127.0.0.1 " + name + "\n").collect(Collectors.joining()));
        hosts.recover();
        return hosts;
    }

    /** Of a JVM that shall know these and nothing else. */
    public List<String> flags() {
        return List.of("-Djdk.net.hosts.file=" + file, "-Dsun.net.inetaddr.ttl=0", "-Dsun.net.inetaddr.negative.ttl=0");
    }

    /** From now on no name is known. */
    public void fail() {
        write("");
    }

    /** From now on nobody gets an answer, not even a bad one: reading from this pipe waits for a writer that never comes. */
    public void hang() throws InterruptedException {
        Path pipe = file.resolveSibling("hanging");
        Command.run("mkfifo", pipe.toString());
        move(pipe);
    }

    /** From now on the names are known again. Lookups that hang fail, as when a resolver gives up. */
    public void recover() {
        // Whoever waits to read from the pipe goes on when a writer has come and gone.
        try {
            RandomAccessFile former = new RandomAccessFile(file.toFile(), "rw");
            write(good);
            former.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void write(String text) {
        try {
            move(Files.writeString(file.resolveSibling("next"), text));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void move(Path next) {
        try {
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
