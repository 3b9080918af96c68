import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Copies RocksDB's jar without its libraries for macOS and Windows: {@code java LinuxOnly.java JAR DIRECTORY}.
 *
 * <p>A zip file system does not compress the other entries again. The assembly, shade and antrun plugins would, and that
 * is 190 MB in every build.
 */
final class LinuxOnly {
    private LinuxOnly() {}

    public static void main(String[] arguments) throws IOException {
        Path original = Path.of(arguments[0]);
        Path copy = Files.createDirectories(Path.of(arguments[1])).resolve(original.getFileName());
        Files.copy(original, copy, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem jar = FileSystems.newFileSystem(copy)) {
            for (String library : List.of("osx-arm64.jnilib", "osx-x86_64.jnilib", "win64.dll")) {
                Files.delete(jar.getPath("librocksdbjni-" + library));
            }
        }
    }
}
