package io.github.raftns.namesrv.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks the data directories that former releases wrote. */
public final class ZippedDirectory {
    private ZippedDirectory() {}

    /** @param name of a zip file among the resources, without its ending */
    public static Path unpack(String name, Path to) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(ZippedDirectory.class.getResourceAsStream("/" + name + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = to.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? target : target.getParent());
                if (!entry.isDirectory()) {
                    Files.copy(zip, target);
                }
            }
        }
        return to;
    }
}
