package io.github.raftns.namesrv.server.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Holds the secret that lets a caller on another host administer the cluster through this node. It lies in the data
 * directory, readable only by the node's user. Deleting the file makes the next start write a new one.
 */
public final class AdminToken {
    public static final String FILE_NAME = "admin-token";
    private static final int BYTES = 32;
    private static final Pattern FORM = Pattern.compile("[!-~]{16,256}");

    private final String secret;

    private AdminToken(String secret) {
        this.secret = secret;
    }

    /** Reads the token, and replaces a file that is missing or holds no usable one. */
    public static AdminToken load(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve(FILE_NAME);
        String stored = Files.exists(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                : "";
        if (FORM.matcher(stored).matches()) {
            return new AdminToken(stored);
        }
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        AdminToken token = new AdminToken(HexFormat.of().formatHex(random));
        Files.deleteIfExists(file);
        token.writeIfMissing(dataDirectory);
        return token;
    }

    /** Puts the file back into a directory that was lost while the node ran. */
    public void writeIfMissing(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve(FILE_NAME);
        if (Files.exists(file)) {
            return;
        }
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, secret + "\n");
    }

    /** Compares in constant time. */
    boolean matches(String offered) {
        return MessageDigest.isEqual(offered.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }
}
