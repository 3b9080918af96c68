package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Holds the keys that secure a node, apart from the stock TLS properties of its remoting port.
 *
 * @param clusterKey the file of the key that all nodes share; it may be missing
 * @param refusesPlainPeers whether the Raft port is closed even before an upgrade from 0.7.0 is finalized
 * @param raftFiles the certificate of an operator's own authority, which the Raft port then uses instead of the key
 * @param raftSharedName a name that counts as a member's in a certificate, whatever the host
 * @param httpTls the HTTP port uses the certificate of the remoting port
 * @param httpHosts further names under which the console needs no login
 * @param brokerTls whether probes and notices to brokers use TLS
 * @param hostSharePercent how much of each shared resource one host may hold
 */
public record SecurityConfig(
        Optional<Path> accessPolicy,
        Path clusterKey,
        boolean refusesPlainPeers,
        Optional<TlsFiles> raftFiles,
        Optional<String> raftSharedName,
        TlsMode httpTls,
        List<String> httpHosts,
        boolean brokerTls,
        int hostSharePercent) {
    /** Where the cluster key lies if the node has no file of its own. */
    private static final Path DEFAULT_KEY = Path.of("/etc/raftns", ClusterKey.FILE_NAME);

    /**
     * @param remoting the TLS settings of the remoting port
     * @param nodeFile the cluster key lies beside it by default
     */
    static SecurityConfig read(ConfigValues values, TlsSettings remoting, Optional<Path> nodeFile) throws ConfigFault {
        refuseOpenSettings(values);
        boolean withoutCertificate = remoting.mode() == TlsMode.DISABLED;
        TlsMode httpTls =
                withoutCertificate && values.explicit(Settings.HTTP_TLS).isEmpty()
                        ? TlsMode.DISABLED
                        : values.value(Settings.HTTP_TLS);
        if (httpTls != values.value(Settings.HTTP_TLS)) {
            values.derived(Settings.HTTP_TLS, "disabled", "tls.server.mode");
        }
        boolean brokerTls = values.value(Settings.BROKER_TLS);
        if (withoutCertificate && (httpTls != TlsMode.DISABLED || brokerTls)) {
            Setting<?> wanted = brokerTls ? Settings.BROKER_TLS : Settings.HTTP_TLS;
            throw values.fault(
                    wanted.key()
                            + " uses the certificate of the remoting port, but tls.server.mode is disabled; set that to permissive",
                    wanted);
        }
        return new SecurityConfig(
                values.optional(Settings.ACCESS_POLICY).map(Path::toAbsolutePath),
                clusterKey(values, nodeFile),
                values.value(Settings.RAFT_TLS_MODE) == TlsMode.ENFORCING,
                raftFiles(values),
                values.optional(Settings.RAFT_TLS_SHARED_NAME),
                httpTls,
                values.optional(Settings.HTTP_HOSTS).orElse(List.of()),
                brokerTls,
                values.value(Settings.HOST_SHARE_PERCENT));
    }

    /** Refuses the values with which a file of 0.7.0 asks for what this release has closed. */
    private static void refuseOpenSettings(ConfigValues values) throws ConfigFault {
        if (values.value(Settings.TRUST_LOOPBACK)) {
            throw values.fault(
                    "raft.trustLoopback=true would make every local user an admin; remove it, and run ns as root or as the node's user, or give it a copy of admin-token with --token-file",
                    Settings.TRUST_LOOPBACK);
        }
        if (values.value(Settings.RAFT_TLS_MODE) == TlsMode.DISABLED) {
            throw values.fault(
                    "raft.tls.mode=disabled would let any host join the cluster; remove it, and give all nodes one file from \"ns keygen\"",
                    Settings.RAFT_TLS_MODE);
        }
    }

    private static Path clusterKey(ConfigValues values, Optional<Path> nodeFile) throws ConfigFault {
        return values.optional(Settings.CLUSTER_KEY)
                .map(Path::toAbsolutePath)
                .orElseGet(() -> values.derived(
                        Settings.CLUSTER_KEY,
                        nodeFile.map(file -> file.toAbsolutePath().resolveSibling(ClusterKey.FILE_NAME))
                                .orElse(DEFAULT_KEY),
                        nodeFile.isPresent() ? "option -c" : "the lack of option -c"));
    }

    private static Optional<TlsFiles> raftFiles(ConfigValues values) throws ConfigFault {
        for (Setting<Path> given :
                List.of(Settings.RAFT_TLS_CERTIFICATE, Settings.RAFT_TLS_KEY, Settings.RAFT_TLS_AUTHORITIES)) {
            if (values.optional(given).isPresent()) {
                return Optional.of(new TlsFiles(
                        required(values, Settings.RAFT_TLS_CERTIFICATE, given),
                        required(values, Settings.RAFT_TLS_KEY, given),
                        Optional.empty(),
                        Optional.of(required(values, Settings.RAFT_TLS_AUTHORITIES, given))));
            }
        }
        return Optional.empty();
    }

    private static NamedFile required(ConfigValues values, Setting<Path> setting, Setting<Path> given)
            throws ConfigFault {
        Optional<Path> file = values.optional(setting);
        if (file.isEmpty()) {
            throw values.fault(
                    setting.key() + " is missing; expected " + setting.form() + ", as " + given.key() + " is set",
                    given);
        }
        return new NamedFile(setting.key(), file.get());
    }
}
