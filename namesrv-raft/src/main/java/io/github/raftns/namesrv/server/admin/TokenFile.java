package io.github.raftns.namesrv.server.admin;

import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.tls.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the file {@code admin-token} in a node's data directory, readable only by the node's user.
 *
 * <p>The file holds the cluster's token, which is derived from the cluster key. A node without a key makes a token of
 * its own, as 0.7.0 did. That token stays valid at this node, because backup jobs may have copies, and it moves to
 * {@code admin-token.own} once the node has a key and cannot go back to 0.7.0. Used by one thread at a time.
 */
public final class TokenFile {
    private static final Pattern FORM = Pattern.compile("[!-~]{16,256}");

    private final Path file;
    private final Path ownFile;
    private Optional<AdminToken> own;
    private Optional<AdminToken> stored;

    public TokenFile(Path dataDirectory) throws IOException {
        file = dataDirectory.resolve(AdminToken.FILE_NAME);
        ownFile = dataDirectory.resolve(AdminToken.FILE_NAME + ".own");
        stored = read(file);
        own = stored.filter(token -> !token.isOfCluster());
        if (own.isEmpty()) {
            own = read(ownFile);
        }
    }

    private static Optional<AdminToken> read(Path file) throws IOException {
        String text = Files.exists(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                : "";
        return Optional.of(text).filter(FORM.asMatchPredicate()).map(AdminToken::new);
    }

    /**
     * Returns the tokens that this node accepts.
     *
     * @param ofCluster the tokens of the cluster key
     */
    public List<AdminToken> accepted(List<AdminToken> ofCluster) {
        if (ofCluster.isEmpty() && own.isEmpty()) {
            own = Optional.of(AdminToken.random());
        }
        return Stream.concat(ofCluster.stream(), own.stream()).toList();
    }

    /**
     * Writes the file if it is missing, as after the loss of a disk, or if it holds another token than it should.
     *
     * @param mayGoBack whether a node of 0.7.0 may yet run on this directory
     * @param restoresOwn if false, a missing file of the own token stays missing, since deleting it is how that token
     *     is ended
     */
    public void update(List<AdminToken> ofCluster, boolean mayGoBack, boolean restoresOwn) throws IOException {
        boolean holdsOwn = own.isPresent() && stored.equals(own);
        AdminToken wanted =
                holdsOwn && mayGoBack ? own.get() : accepted(ofCluster).getFirst();
        boolean isCurrent = stored.equals(Optional.of(wanted));
        boolean isMissing = Files.notExists(file);
        if (holdsOwn && !isCurrent && !isMissing) {
            PrivateFiles.replace(ownFile, own.get().secret() + "\n");
        }
        if (!isCurrent || (isMissing && (restoresOwn || wanted.isOfCluster()))) {
            PrivateFiles.replace(file, wanted.secret() + "\n");
            stored = Optional.of(wanted);
        }
    }
}
