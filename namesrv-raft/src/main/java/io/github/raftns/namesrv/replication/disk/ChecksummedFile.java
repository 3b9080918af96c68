package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.Disk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32C;

/** Writes and reads a small file of {@code key=value} lines whose last line is the CRC-32C of the others. */
final class ChecksummedFile {
    static final String CHECKSUM = "checksum";

    private ChecksummedFile() {}

    /** Replaces the file atomically; it is on disk when this returns. */
    static void write(Path file, String... lines) {
        String text = String.join("\n", lines) + "\n";
        Disk.replace(file, (text + checksumLine(text)).getBytes(StandardCharsets.ISO_8859_1));
    }

    static Map<String, String> read(Path file) throws Damage {
        String text = text(file);
        int last = text.lastIndexOf(CHECKSUM + "=");
        if (last < 0 || !text.substring(last).equals(checksumLine(text.substring(0, last)))) {
            throw new Damage(file, "does not match its checksum");
        }
        return values(text);
    }

    /** Returns whatever keys the file has, without a look at its checksum. */
    static Map<String, String> readUnverified(Path file) throws Damage {
        return values(text(file));
    }

    static String checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private static String text(Path file) throws Damage {
        return new String(Damage.read(file), StandardCharsets.ISO_8859_1);
    }

    private static Map<String, String> values(String text) {
        Map<String, String> values = new HashMap<>();
        text.lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> values.put(parts[0], parts[1]));
        return values;
    }

    private static String checksumLine(String text) {
        return CHECKSUM + "=" + checksum(text.getBytes(StandardCharsets.ISO_8859_1)) + "\n";
    }
}
