package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Holds the keys that secure a node, apart from the stock TLS properties of its remoting port.
 *
 * @param trustLoopback whether every user of the host may send cluster commands
 * @param raftFiles empty if the Raft port has no TLS
 * @param raftSharedName a name that counts as a member's in a certificate, whatever the host
 * @param httpTls the HTTP port uses the certificate of the remoting port
 * @param brokerTls whether probes and notices to brokers use TLS
 * @param hostSharePercent how much of each shared resource one host may hold
 */
public record SecurityConfig(
        Optional<Path> accessPolicy,
        boolean trustLoopback,
        TlsMode raftTls,
        Optional<TlsFiles> raftFiles,
        Optional<String> raftSharedName,
        TlsMode httpTls,
        boolean brokerTls,
        int hostSharePercent) {
    /** @param remoting the TLS settings of the remoting port */
    static SecurityConfig read(ConfigValues values, TlsSettings remoting) throws ConfigFault {
        TlsMode raftTls = values.value(Settings.RAFT_TLS_MODE);
        TlsMode httpTls = values.value(Settings.HTTP_TLS);
        boolean brokerTls = values.value(Settings.BROKER_TLS);
        if (remoting.mode() == TlsMode.DISABLED && (httpTls != TlsMode.DISABLED || brokerTls)) {
            Setting<?> wanted = brokerTls ? Settings.BROKER_TLS : Settings.HTTP_TLS;
            throw values.fault(
                    wanted.key()
                            + " uses the certificate of the remoting port, but tls.server.mode is disabled; set that to permissive",
                    wanted);
        }
        if (raftTls == TlsMode.DISABLED
                && values.explicit(Settings.RAFT_TLS_MODE).isEmpty()
                && values.explicit(Settings.RAFT_TLS_CERTIFICATE).isPresent()) {
            values.warn(values.located(
                    "raft.tls.certPath is not used, because raft.tls.mode is not set; set it to permissive or enforcing",
                    Settings.RAFT_TLS_CERTIFICATE));
        }
        return new SecurityConfig(
                values.optional(Settings.ACCESS_POLICY).map(Path::toAbsolutePath),
                values.value(Settings.TRUST_LOOPBACK),
                raftTls,
                raftTls == TlsMode.DISABLED ? Optional.empty() : Optional.of(raftFiles(values)),
                values.optional(Settings.RAFT_TLS_SHARED_NAME),
                httpTls,
                brokerTls,
                values.value(Settings.HOST_SHARE_PERCENT));
    }

    private static TlsFiles raftFiles(ConfigValues values) throws ConfigFault {
        return new TlsFiles(
                required(values, Settings.RAFT_TLS_CERTIFICATE),
                required(values, Settings.RAFT_TLS_KEY),
                Optional.empty(),
                Optional.of(required(values, Settings.RAFT_TLS_AUTHORITIES)));
    }

    private static NamedFile required(ConfigValues values, Setting<Path> setting) throws ConfigFault {
        Optional<Path> file = values.optional(setting);
        if (file.isEmpty()) {
            throw values.fault(
                    setting.key() + " is missing; expected " + setting.form() + ", as raft.tls.mode is not disabled",
                    Settings.RAFT_TLS_MODE);
        }
        return new NamedFile(setting.key(), file.get());
    }
}
