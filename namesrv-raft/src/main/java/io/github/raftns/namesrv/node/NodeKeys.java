package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.request.access.NodeSecrets;
import io.github.raftns.namesrv.server.admin.TokenFile;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.ServerTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Holds a node's cluster key and the secrets that follow from it. A node that is alone, or has certificates of its own
 * authority, needs no key, and uses one as soon as the file appears. Thread-safe.
 */
final class NodeKeys {
    final ServerTls clusterKey;

    private final boolean isNeeded;
    private final Path keyFile;
    private final Path dataDirectory;
    private TokenFile tokenFile; // guarded by this; null until the data directory is open
    private List<AdminToken> clusterTokens = List.of(); // guarded by this
    private volatile Optional<String> whyTokenIsUnwritten = Optional.empty();

    NodeKeys(NodeConfig node) throws StartRefused {
        keyFile = node.security().clusterKey();
        dataDirectory = node.dataDirectory();
        isNeeded = needsKey(node);
        clusterKey = ServerTls.ofClusterKey(new NamedFile("the cluster key", keyFile));
        Optional<String> missing = whyKeyIsMissing(node);
        if (missing.isPresent()) {
            throw new StartRefused(missing.get());
        }
    }

    /** Says what to do if the node needs a key, and its file does not exist. */
    static Optional<String> whyKeyIsMissing(NodeConfig node) {
        Path file = node.security().clusterKey();
        return needsKey(node) && Files.notExists(file) ? Optional.of(peersWithoutKey(file)) : Optional.empty();
    }

    private static boolean needsKey(NodeConfig node) {
        return node.members().size() > 1 && node.security().raftFiles().isEmpty();
    }

    private static String peersWithoutKey(Path keyFile) {
        return "raft.peers lists other nodes, but " + missingKey(keyFile);
    }

    /** Says why the node has no key, and what to do. */
    String howToGetKey() {
        return clusterKey
                .whyFilesAreRefused()
                .map(why -> "this node cannot use " + why)
                .orElseGet(() -> missingKey(keyFile));
    }

    private static String missingKey(Path keyFile) {
        String user = System.getProperty("user.name").replace("?", "USER");
        return "there is no cluster key in " + keyFile + ". All nodes need the same. If none has one yet, run"
                + " \"ns keygen cluster.pem\" once. Then copy that file to every node with \"install -o "
                + ShellText.quoted(user) + " -m 400 cluster.pem " + ShellText.quoted(keyFile.toString()) + "\"";
    }

    private Path tokenPath() {
        return dataDirectory.resolve(AdminToken.FILE_NAME);
    }

    /** Reads the key, and the token that the data directory holds. Call it once the directory is locked. */
    synchronized void load() throws StartRefused {
        clusterKey.lookAgain();
        if (isNeeded && !clusterKey.hasCertificate()) {
            throw new StartRefused(clusterKey.whyFilesAreRefused().orElseGet(() -> peersWithoutKey(keyFile)));
        }
        try {
            tokenFile = new TokenFile(dataDirectory);
        } catch (IOException unreadable) {
            throw new StartRefused(tokenPath() + " cannot be read: " + unreadable, unreadable);
        }
    }

    /** Derives the secrets from the key in use. Call it after {@link #load}, and whenever the key has changed. */
    synchronized NodeSecrets secrets() {
        clusterTokens =
                derived(AdminToken.PURPOSE).stream().map(AdminToken::ofCluster).toList();
        return new NodeSecrets(
                tokenFile.accepted(clusterTokens), tokenPath().toString(), derived("requests between nodes"));
    }

    private List<String> derived(String purpose) {
        return clusterKey.clusterKey().map(key -> key.secrets(purpose)).orElse(List.of());
    }

    /**
     * Brings the token's file up to date. A failure is only a warning, since a node with a full disk must still serve.
     */
    synchronized void writeToken(boolean mayGoBack, boolean restoresOwn) {
        try {
            tokenFile.update(clusterTokens, mayGoBack, restoresOwn);
            whyTokenIsUnwritten = Optional.empty();
        } catch (IOException unwritable) {
            whyTokenIsUnwritten = Optional.of(tokenPath() + " cannot be written ("
                    + unwritable.getClass().getSimpleName() + "); use that of another node");
        }
    }

    Optional<String> whyTokenIsUnwritten() {
        return whyTokenIsUnwritten;
    }
}
