package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ZippedDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads, damages and replaces the files in the data directory of a node. */
record DataOnDisk(Path directory) {
    void wipe() {
        delete("");
    }

    void delete(String name) {
        try (Stream<Path> files = Files.walk(directory.resolve(name))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Inverts eight bytes in the middle of the largest write-ahead log of the Raft log. */
    void damageLog() throws IOException {
        Path largest;
        try (Stream<Path> files = Files.list(directory.resolve("raft/log"))) {
            largest = files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(largest);
        for (int offset = 0; offset < 8; offset++) {
            bytes[bytes.length / 2 + offset] ^= (byte) 0xff;
        }
        Files.write(largest, bytes);
    }

    /** Inverts the first eight bytes of every table file of the state. */
    void damageState() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("state"))) {
            for (Path table :
                    files.filter(file -> file.toString().endsWith(".sst")).toList()) {
                try (RandomAccessFile open = new RandomAccessFile(table.toFile(), "rw")) {
                    long first = open.readLong();
                    open.seek(0);
                    open.writeLong(~first);
                }
            }
        }
    }

    /** Copies all files to a directory that does not exist yet. */
    DataOnDisk copyTo(Path target) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(directory.relativize(file)));
            }
        }
        return new DataOnDisk(target);
    }

    /** Fills the directory from a zip file among the resources, which is named without its ending. */
    void unpack(String name) throws IOException {
        ZippedDirectory.unpack(name, directory);
    }

    /** Returns the SHA-256 checksum of each file that a node sets aside when it replaces its data, by relative path. */
    SortedMap<String, String> checksums() throws IOException {
        SortedMap<String, String> checksums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path name = directory.relativize(file);
                if (name.getName(0).toString().matches("identity\\.properties|raft|state|leader-contact")) {
                    checksums.put(name.toString(), sha256(Files.readAllBytes(file)));
                }
            }
        }
        return checksums;
    }

    /** Returns the folders that the node has set aside. */
    List<DataOnDisk> setAside() throws IOException {
        Path parent = directory.resolve("set-aside");
        if (!Files.exists(parent)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(parent)) {
            return folders.sorted().map(DataOnDisk::new).toList();
        }
    }

    /** Returns the one folder that the node has set aside since it had the given ones. */
    DataOnDisk setAsideSince(List<DataOnDisk> earlier) throws IOException {
        List<DataOnDisk> added =
                setAside().stream().filter(folder -> !earlier.contains(folder)).toList();
        assertThat(added).as("folders newly set aside in " + directory).hasSize(1);
        return added.get(0);
    }

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }
}
