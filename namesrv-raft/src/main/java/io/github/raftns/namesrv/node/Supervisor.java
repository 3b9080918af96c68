package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.request.health.SystemdNotifier;
import io.github.raftns.namesrv.server.http.Readiness;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.UnixDatagrams;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the node's readiness and health to systemd, if the process was started with a {@code NOTIFY_SOCKET}. */
final class Supervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final String SOCKET = "NOTIFY_SOCKET";
    private static final Duration WAIT_FOR_OTHERS = Duration.ofSeconds(5);

    private final Optional<UnixDatagrams> socket;
    private final Optional<SystemdNotifier> notice;
    private final SystemTime clock = new SystemTime("raftns-service");

    private Supervisor(Map<String, String> environment, Optional<UnixDatagrams> socket, NameServerNode node) {
        this.socket = socket;
        this.notice = socket.map(open -> new SystemdNotifier(
                open::send,
                () -> status(node.readiness()),
                clock,
                SystemdNotifier.interval(environment, ProcessHandle.current().pid())));
    }

    /** Starts reporting. Does nothing when there is no service manager or its socket cannot be opened. */
    static Supervisor of(Map<String, String> environment, NameServerNode node) {
        Supervisor manager = new Supervisor(environment, open(environment.getOrDefault(SOCKET, "")), node);
        manager.notice.ifPresent(notice -> {
            node.serving().thenRun(notice::ready);
            node.onHealthCheck(notice::onCheck);
            manager.endStartWhenOnlyWaiting(node, notice);
        });
        return manager;
    }

    /**
     * Reports ready if the node can only wait for other nodes, so that {@code systemctl start} returns on a cluster's
     * first host. A node that has a leader reports ready only once it serves, which paces a rolling restart.
     */
    private void endStartWhenOnlyWaiting(NameServerNode node, SystemdNotifier notifier) {
        clock.after(WAIT_FOR_OTHERS, () -> {
            if (node.waitsForOthers()) {
                notifier.ready();
            } else if (!node.serving().toCompletableFuture().isDone()) {
                endStartWhenOnlyWaiting(node, notifier);
            }
        });
    }

    private static Optional<UnixDatagrams> open(String name) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(UnixDatagrams.open(name));
        } catch (IOException unreachable) {
            LOG.warn("{}={} cannot be opened, so systemd is not notified: {}", SOCKET, name, unreachable.getMessage());
            return Optional.empty();
        }
    }

    private static String status(Readiness now) {
        return now.isFullyReady()
                ? now.role().toLowerCase(Locale.ROOT) + " of term " + now.term()
                : "not ready: " + now.why();
    }

    void stopping() {
        notice.ifPresent(SystemdNotifier::stopping);
    }

    @Override
    public void close() {
        socket.ifPresent(UnixDatagrams::close);
        clock.close();
    }
}
