package io.github.raftns.cli.command;

import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.inspect.HiddenCallers;
import io.github.raftns.rpc.model.FileText;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Lookalikes;
import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.TlsFault;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gets the admin token from the file that the user has named, or else from a node on this host. Such a node says where
 * its token lies, and the file's permissions decide whether this user is an admin.
 */
public final class AdminTokens {
    public static final String HOW_TO_GET = "run ns on a node's host as root or as the node's user,"
            + " or give --token-file with a copy of admin-token from a node's data directory";

    private static final int FILE_BYTES_MAX = 64 << 10;

    private AdminTokens() {}

    /** Reads a token, or derives it from the cluster key, which a job can get without a node's data directory. */
    static AdminToken read(Path file) throws CliFailure {
        String advice = "give a copy of admin-token from a node's data directory";
        FileText text = TextFile.read(file, "token file", FILE_BYTES_MAX, advice);
        Optional<AdminToken> derived = ofClusterKey(file, text.text());
        if (derived.isPresent()) {
            return derived.get();
        }
        String token = text.text().strip();
        if (!token.matches("\\p{Graph}{1,1024}")) {
            String problem = text.isCertain(token)
                    ? Lookalikes.firstIn(token)
                            .map(name -> ", since it has " + name)
                            .orElse("")
                    : ", since it is not UTF-8";
            throw new CliFailure(file + " does not hold a token" + problem + "; " + advice);
        }
        return new AdminToken(token);
    }

    private static Optional<AdminToken> ofClusterKey(Path file, String text) throws CliFailure {
        try {
            return ClusterKey.firstSecret(new NamedFile("the cluster key", file), text, AdminToken.PURPOSE)
                    .map(AdminToken::ofCluster);
        } catch (TlsFault damaged) {
            throw new CliFailure(damaged.getMessage());
        }
    }

    /**
     * Asks the nodes on this host in the given order, and returns the first token that this user can read.
     *
     * @param httpAddresses asked if no remoting port has led to a token, since a node that does not serve has none
     */
    static Optional<AdminToken> ofLocalNode(Nodes nodes, List<HostPort> addresses, List<HostPort> httpAddresses)
            throws CliFailure {
        Optional<Path> file = firstFile(addresses, address -> nodes.call(address, NodeConnection::tokenFile))
                .or(() -> firstFile(httpAddresses, nodes.http()::tokenFile));
        return file.isPresent() ? Optional.of(read(file.get())) : Optional.empty();
    }

    private interface Question {
        String tokenFile(HostPort address) throws CallFailed;
    }

    private static Optional<Path> firstFile(List<HostPort> addresses, Question question) {
        return addresses.stream()
                .flatMap(address -> localFile(address, question).stream())
                // A server must not get a signature from any other file.
                .filter(file -> file.isAbsolute()
                        && file.endsWith(AdminToken.FILE_NAME)
                        && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.isReadable(file))
                .findFirst();
    }

    private static Optional<Path> localFile(HostPort address, Question question) {
        try {
            InetAddress host = InetAddress.getByName(address.host());
            return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null
                    ? Optional.of(Path.of(question.tokenFile(address)))
                    : Optional.empty();
        } catch (IOException | CallFailed | InvalidPathException noAnswer) {
            return Optional.empty(); // the command itself reports a node that does not answer
        }
    }

    /**
     * Says how to see callers' addresses if one of the given hosts or requesters is hidden, and returns whether one is.
     */
    public static boolean noteIfHidden(NsContext ns, Stream<String> callers) {
        boolean hidden = callers.anyMatch(HiddenCallers.ADDRESS::equals);
        if (hidden) {
            ns.note("callers' addresses are hidden; to see them, " + HOW_TO_GET);
        }
        return hidden;
    }
}
