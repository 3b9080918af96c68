package io.github.raftns.e2e.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Damages one random file in the data directory of a stopped node. */
final class FileDamage {
    private FileDamage() {}

    /** Flips a bit of the file, cuts it short or deletes it, and says which. Content that was set aside is spared. */
    static String inflict(Path dataDirectory, RandomGenerator random) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(dataDirectory)) {
            files = all.filter(Files::isRegularFile)
                    .filter(file -> !file.startsWith(dataDirectory.resolve("set-aside")))
                    .sorted()
                    .toList();
        }
        Path file = files.get(random.nextInt(files.size()));
        Path name = dataDirectory.relativize(file);
        long size = Files.size(file);
        int kind = random.nextInt(3);
        if (kind == 0 || size == 0) {
            Files.delete(file);
            return name + " deleted";
        }
        long offset = random.nextLong(size);
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            if (kind == 1) {
                content.setLength(offset);
                return name + " cut from " + size + " to " + offset + " bytes";
            }
            content.seek(offset);
            int flipped = content.read() ^ (1 << random.nextInt(Byte.SIZE));
            content.seek(offset);
            content.write(flipped);
            return name + " flipped at byte " + offset + " of " + size;
        }
    }
}
