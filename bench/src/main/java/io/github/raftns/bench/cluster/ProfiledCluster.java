package io.github.raftns.bench.cluster;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.List;

/** Runs three raftns nodes with one of the shipped timing profiles, and can kill, pause or shut down their leader. */
public final class ProfiledCluster implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Server.READY_TIMEOUT;

    private final Server server;
    private final RaftnsCluster cluster;

    ProfiledCluster(Server server) {
        this.server = server;
        this.cluster = server.servers().cluster().orElseThrow();
    }

    public List<HostPort> addresses() {
        return cluster.addresses();
    }

    /** Returns the newest term that any node knows. Each election begins a new term. */
    public long term() {
        return cluster.awaitTerm(READY_TIMEOUT);
    }

    /** Stops the leader with SIGTERM, as a service manager does, and starts it again. */
    public LeaderLoss shutdowns() {
        return new Loss() {
            @Override
            void lose(RaftnsNode node) {
                node.process().askToEnd();
            }

            // Until the process has ended, it may still accept changes and transfer the leadership.
            @Override
            public boolean isOver() {
                return !leader.process().isRunning();
            }

            @Override
            void bringBack(RaftnsNode node) throws InterruptedException {
                node.process().awaitEnd(READY_TIMEOUT);
                node.process().restart();
            }
        };
    }

    /** Kills the leader with SIGKILL, and starts it again. */
    public LeaderLoss kills() {
        return new Loss() {
            @Override
            void lose(RaftnsNode node) throws InterruptedException {
                node.process().kill();
            }

            @Override
            void bringBack(RaftnsNode node) {
                node.process().restart();
            }
        };
    }

    /** Pauses the leader with SIGSTOP, and resumes it with SIGCONT. Its connections stay open meanwhile. */
    public LeaderLoss pauses() {
        return new Loss() {
            @Override
            void lose(RaftnsNode node) {
                node.process().pause();
            }

            @Override
            void bringBack(RaftnsNode node) throws InterruptedException {
                node.process().resume();
            }
        };
    }

    @Override
    public void close() {
        server.close();
    }

    private abstract class Loss implements LeaderLoss {
        volatile RaftnsNode leader; // one thread finds the leader, and another stops it

        abstract void lose(RaftnsNode node) throws InterruptedException;

        abstract void bringBack(RaftnsNode node) throws InterruptedException;

        @Override
        public HostPort survivor() {
            leader = cluster.awaitLeader(READY_TIMEOUT);
            return cluster.nodes().stream()
                    .filter(node -> node != leader)
                    .findFirst()
                    .orElseThrow()
                    .address();
        }

        @Override
        public void strike() throws InterruptedException {
            lose(leader);
        }

        @Override
        public boolean isOver() {
            return true;
        }

        @Override
        public void heal() throws InterruptedException {
            bringBack(leader);
            cluster.awaitReady(READY_TIMEOUT);
        }
    }
}
