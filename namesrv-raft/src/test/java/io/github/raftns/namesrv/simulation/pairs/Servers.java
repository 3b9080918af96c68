package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.Map;

/** Runs the servers of one {@link Side}, which are both NameServers and controllers. Their numbers start at 0. */
interface Servers {
    enum Port {
        NAME_SERVER,
        CONTROLLER
    }

    /** Says what a route shows of one broker. */
    enum Listing {
        WRITABLE_MASTER,
        READ_ONLY_MASTER,
        SLAVE;

        /** @param listing null if the route lacks the broker */
        static boolean isUsable(Listing listing) {
            return listing != null && listing != READ_ONLY_MASTER;
        }
    }

    /** Names the last replica that was elected, and its master epoch. */
    record Election(long winner, int epoch) {}

    /** Starts all servers for the first time. */
    void found();

    /** Returns the number of the leader, or 0 if there is none. */
    int leader();

    /** Returns whether the server accepts connections, as the kernel of a paused one does too. */
    boolean listens(int server);

    /** Returns whether the server listens and is not paused. */
    boolean answers(int server);

    /** Returns false if the server was down already. */
    boolean kill(int server);

    void start(int server);

    void pause(int server, long millis);

    /** Either the leader's disk takes no writes, or each write of any server takes up to 4 s. */
    void slowDownDisks(boolean onlyLeaders);

    void restoreDisks();

    Connection connect(BrokerClient broker, int server, Port port);

    /**
     * Returns the brokers in a server's route by their addresses. It is empty if the server does not know the topic.
     */
    Map<String, Listing> route(int server, TopicName topic);

    Election election(BrokerName name);
}
