package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.disk.DataDirectory;
import io.github.raftns.namesrv.replication.disk.DirectoryRefused;
import io.github.raftns.namesrv.replication.lifecycle.CannotRun;
import io.github.raftns.rpc.log.NonBlockingAppender;
import io.github.raftns.rpc.model.Printable;
import java.security.Security;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node as an operating system process. It checks the data directory and the ports before it changes anything,
 * prints the lines that scripts wait for, and stops cleanly on SIGTERM. After a fatal error it prints one line and
 * exits with code 70, or with 255 if a restart cannot help. Runs on the main thread.
 */
final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

    /**
     * The exit code when the node cannot run as configured, and a restart will not help. The stock NameServer exits
     * with -1 then, which a shell also shows as 255.
     */
    static final int EXIT_REFUSED = 255;

    /**
     * The systemd unit sets this variable to the exit code of a removed node, so that it can retry all other refusals. The
     * name does not start with {@code RAFTNS_}, because a node warns of such a variable if it sets no key.
     */
    private static final String REMOVED_EXIT_CODE = "REMOVED_NODE_EXIT_CODE";

    /** The exit code after a fault that only a restart can mend, such as a failure of the state machine. */
    private static final int EXIT_FAULT = 70;

    /** A clean stop that takes longer is cut off, because scripts and service managers wait for the process to end. */
    private static final Duration STOP_MAX = Duration.ofSeconds(20);

    /** The start script sets this system property if it finds no complete class archive that matches this node. */
    private static final String LACKS_CLASS_ARCHIVE = "raftns.lacksClassArchive";

    private NodeProcess() {}

    /** Returns after a clean stop. */
    static void run(NodeConfig config) throws StartRefused {
        boolean ran = false;
        try {
            startAndWait(config);
            ran = true;
        } finally {
            if (!ran) {
                NonBlockingAppender.closeLog(); // after a normal run, the shutdown hook closes the log
            }
        }
    }

    private static void startAndWait(NodeConfig config) throws StartRefused {
        cacheNamesBriefly();
        Optional<String> unfitForFirstStart = config.errors().firstStartRefusal();
        if (unfitForFirstStart.isPresent() && !DataDirectory.holdsData(config.dataDirectory())) {
            throw new StartRefused(unfitForFirstStart.get());
        }
        try {
            DataDirectory.check(ConfiguredLimits.directory(config));
        } catch (DirectoryRefused refused) {
            throw new StartRefused(refused.getMessage(), refused);
        }
        PortCheck.probe(
                "listenPort", config.bindAddress(), config.self().remoting().port());
        if (PortCheck.localAddress(config.lifecycle().raftBindAddress()).isPresent()) {
            PortCheck.probe(
                    PortCheck.raftPurpose(config),
                    config.lifecycle().raftBindAddress(),
                    config.self().raft().port());
        }
        if (config.httpPort() != 0) {
            PortCheck.probe("raft.httpPort", config.bindAddress(), config.httpPort());
        }
        if (config.failover().isOn()) {
            PortCheck.probe(
                    "raft.controllerPort",
                    config.bindAddress(),
                    config.failover().port());
        }
        if (config.outer().isOn()) {
            PortCheck.probe(
                    PortCheck.outerPurpose(config),
                    config.outer().bindAddress(),
                    config.outer().port());
        }
        LOG.info(
                "event=starting version={} node={} java={} build={} dataDir={}",
                RunningBuild.VERSION,
                config.self().id(),
                Runtime.version(),
                RunningBuild.ID,
                Printable.quoted(config.dataDirectory().toString()));
        if (Boolean.getBoolean(LACKS_CLASS_ARCHIVE)) {
            LOG.info("event=no-class-archive advice=\"run bin/record-classes, and the next start is quicker\"");
        }
        config.warnings().forEach(LOG::warn);
        config.errors()
                .all()
                .forEach(error -> LOG.error("event=configuration-error reason={}", Printable.quoted(error)));
        config.missingController().ifPresent(reason -> LOG.error("event=no-controller reason=\"{}\"", reason));
        CountDownLatch stopped = new CountDownLatch(1);
        NameServerNode node = NameServerNode.start(config, NodeProcess::endWithFault);
        Supervisor manager = Supervisor.of(System.getenv(), node);
        stopAtExit(node, manager, stopped);
        if (node.serving()
                .handle((open, closed) -> closed == null)
                .toCompletableFuture()
                .join()) {
            ProcessOutput.print(
                    System.out,
                    "The Name Server boot success. serializeType=JSON, address " + config.bindAddress() + ":"
                            + config.self().remoting().port());
        }
        try {
            stopped.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Shortens the JVM's DNS cache. Its 30 s for an answer and 10 s for a failure would hide a peer's new address. */
    private static void cacheNamesBriefly() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "2");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
        }
    }

    private static void stopAtExit(NameServerNode node, Supervisor manager, CountDownLatch stopped) {
        Thread stop = new Thread(
                () -> {
                    try {
                        LOG.info("event=stopping");
                        manager.stopping();
                        node.close();

                        manager.close();
                        LOG.info("event=stopped");
                    } finally {
                        stopped.countDown();
                    }
                },
                "raftns-stop");
        stop.setDaemon(true);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            stop.start();
                            try {
                                stop.join(STOP_MAX.toMillis());
                            } catch (InterruptedException interrupted) {
                                Thread.currentThread().interrupt();
                            }
                            NonBlockingAppender.closeLog();
                            if (stop.isAlive()) {
                                ProcessOutput.print(
                                        System.err,
                                        "mqnamesrv: not stopped within " + STOP_MAX.toSeconds() + " s; exiting now");
                                Runtime.getRuntime().halt(EXIT_FAULT);
                            }
                        },
                        "raftns-exit"));
    }

    private static void endWithFault(String reason, Throwable cause) {
        if (cause instanceof StartRefused) {
            ProcessOutput.print(System.err, "mqnamesrv: " + reason);
            String chosen = System.getenv().getOrDefault(REMOVED_EXIT_CODE, "");
            boolean usesChosen = cause.getCause() instanceof CannotRun.Removed && chosen.matches("1?[0-9]{1,2}");
            System.exit(usesChosen ? Integer.parseInt(chosen) : EXIT_REFUSED);
        }
        LOG.error("event=fault reason={}", Printable.quoted(reason), cause);
        ProcessOutput.print(System.err, "mqnamesrv: this node cannot go on: " + reason);
        System.exit(EXIT_FAULT);
    }
}
