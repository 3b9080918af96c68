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

    /** Where its nodes are asked. */
    public List<HostPort> addresses() {
        return cluster.addresses();
    }

    /** The newest term that a node knows: each election has one of its own. */
    public long term() {
        return cluster.awaitTerm(READY_TIMEOUT);
    }

    /** SIGTERM, as services are ended, and a new start. */
    public LeaderLoss shutdowns() {
        return new Loss() {
            @Override
            void lose(RaftnsNode node) {
                node.process().askToEnd();
            }

            /** Until it has ended it may accept changes, and transfer leadership. */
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

    /** SIGKILL, and a new start. */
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

    /** SIGSTOP and SIGCONT: its connections stay up meanwhile. */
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
        volatile RaftnsNode leader; // struck from another thread than the one that looked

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
