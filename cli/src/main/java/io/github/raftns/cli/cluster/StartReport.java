package io.github.raftns.cli.cluster;

import io.github.raftns.cli.cluster.ClusterDirectory.Port;

/** Words what {@code cluster start} prints below the status: how to reach the cluster that it has started. */
final class StartReport {
    private StartReport() {}

    static String addresses(ClusterDirectory cluster) {
        String text = """

                console: http://%s/
                files:   %s

                For brokers, clients and mqadmin -n:
                  namesrvAddr=%s""".formatted(
                        cluster.address(cluster.nodes().getFirst(), Port.HTTP),
                        cluster.path(),
                        cluster.addresses(Port.REMOTING));
        if (cluster.failover()) {
            text += """


                    For each broker's file:
                      enableControllerMode=true
                      allAckInSyncStateSet=true
                      controllerAddr=%s""".formatted(cluster.addresses(Port.CONTROLLER));
        }
        if (cluster.outer()) {
            text += """


                    For outer clients, which get the addresses that 'ns address set' maps:
                      namesrvAddr=%s""".formatted(cluster.addresses(Port.OUTER));
        }
        return text;
    }

    /** Names the files that hold the secrets, and shows none. Each indented line can be pasted into a shell. */
    static String securitySettings(ClusterDirectory cluster) {
        String files = cluster.secrets().toString().replaceAll("[\\p{ASCII}&&[^\\w/.:@%+=-]]", "\\\\$0");
        // Stock's script would split a path at a space, whereas the JVM reads quotes.
        String brokerTls = files.chars().anyMatch(Character::isWhitespace)
                ? "JAVA_TOOL_OPTIONS='-Dtls.enable=true -Dtls.config.file=\"'" + files + "/broker-tls.properties'\"'"
                : "JAVA_OPT_EXT='-Dtls.enable=true -Dtls.config.file='" + files + "/broker-tls.properties";
        return """

                The cluster is secured, and callers without a key or a certificate may only read.

                For brokers, mqadmin and ns:
                  export NAMESRV_ADDR='%1$s'
                For a broker of 5.3.0 or later, add its key to its configuration file:
                  cat %2$s/broker.conf >> "${ROCKETMQ_HOME:?}/conf/broker.conf"
                For an older broker, which shows a certificate, put this before the command that starts it:
                  %3$s
                For mqadmin, as an operator (a former file is kept as tools.yml~):
                  install -bD -m 600 %2$s/operator.yml "${ROCKETMQ_HOME:?}/conf/tools.yml"
                For ns, as an operator:
                  export NS_CREDENTIALS=%2$s/operator.yml NS_TLS_CA=%2$s/ca.pem
                For ns member, leader, backup, recover and upgrade, another user than you adds these options:
                  --credentials %2$s/admin.yml --tls-ca %2$s/ca.pem
                For the console, which also speaks HTTPS, the user is operator, and this shows the password:
                  sed -n 's/^key.operator.secret=//p' %2$s/access.properties\
                """.formatted(cluster.addresses(Port.REMOTING), files, brokerTls);
    }
}
