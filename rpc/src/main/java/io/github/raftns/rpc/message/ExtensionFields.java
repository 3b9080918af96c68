package io.github.raftns.rpc.message;

/**
 * Names the ext-fields that native clients and nodes exchange. A stock peer never sends or sees one of them. In a
 * request they count only beside {@link #REQUEST}; one that cannot be read is answered with code 1 and its name.
 */
public final class ExtensionFields {
    /**
     * In a request: any value makes the request native, which enables the fields below. The reply may then have a
     * native code, even for a lookup: {@code TOPIC_NOT_EXIST} (code 17) says that the topic certainly does not exist,
     * and {@link ResponseCode#BEHIND} that the node cannot tell.
     */
    public static final String REQUEST = "raftns";

    /**
     * In a request: the id of the intended cluster. A node of another cluster does nothing and answers
     * {@link ResponseCode#OTHER_CLUSTER}.
     */
    public static final String CLUSTER = "raftnsCluster";

    /** In a reply: applied index of the answering node, decimal. */
    public static final String INDEX = "raftnsIndex";
    /** In a reply: the Raft term the answering node is in, decimal. */
    public static final String TERM = "raftnsTerm";
    /** In a reply: {@code id@host:port} of the leader's remoting address; left out when none is known. */
    public static final String LEADER = "raftnsLeader";
    /** In a reply: id of the answering node. */
    public static final String NODE = "raftnsNode";
    /** In a reply: milliseconds since the answering node last exchanged messages with a leader; 0 on the leader. */
    public static final String AGE = "raftnsAge";

    /**
     * In a read: how fresh the answer must be ({@link ReadFreshness}): {@code local} (as when absent), {@code linearizable},
     * or a decimal index that the answering node must have applied.
     */
    public static final String READ = "raftnsRead";
    /**
     * In a read: milliseconds the node may wait for that freshness before it answers {@link ResponseCode#BEHIND}; a
     * second when absent.
     */
    public static final String READ_TIMEOUT = "raftnsPatience";
    /**
     * In a lookup: the tag of the client's cached route. If it is current, the reply is
     * {@link ResponseCode#NOT_CHANGED}. In the reply to a native lookup: the route's tag, which is opaque and equal on
     * all nodes for equal routes.
     */
    public static final String TAG = "raftnsTag";

    /** In the reply with a route: what marks its topic as ordered, if anything does. The tag does not cover it. */
    public static final String ORDER_MARK = "raftnsOrderMark";
    /**
     * In a lookup: any value asks for the JSON that releases before 4.9.4 read, whatever the request's version. A proxy
     * sets it when it relays the lookup of such a client.
     */
    public static final String LEGACY_JSON = "raftnsLegacyJson";
    /** In a write: the session it belongs to, decimal. Comes with the next two or not at all. */
    public static final String SESSION = "raftnsSession";
    /** In a write: its number in the session, decimal, from 1 on; the same at every retry. */
    public static final String SEQUENCE = "raftnsSequence";
    /**
     * In a write: the lowest sequence number whose outcome the writer still needs. Results below it are forgotten, and
     * a late write below it is refused.
     */
    public static final String LOWEST = "raftnsLowest";
    /**
     * The registration epoch, decimal. In the reply to an extended registration it is the epoch that the broker is
     * registered under; it is left out when another broker has taken its place since. In {@code HEARTBEAT} (code 904),
     * {@code QUERY_DATA_VERSION} (code 322) and {@code UNREGISTER_BROKER} (code 104) it names the registration that is
     * meant. In a registration it says that the table holds only the changes to that registration, under a new data
     * version. If the registration no longer exists, all of these are answered {@link ResponseCode#UNKNOWN_EPOCH} and
     * nothing is changed.
     */
    public static final String EPOCH = "raftnsEpoch";
    /**
     * In a registration and in {@code QUERY_DATA_VERSION} (code 322): how many topics the broker holds, decimal. The
     * topics must be the same as long as this number and the data version are.
     */
    public static final String TOPICS = "raftnsTopics";

    /**
     * In {@code UNREGISTER_BROKER} (code 104): the timestamp of the data version of the registration that is closed,
     * decimal. That registration or an earlier one is removed whatever its epoch, and its requests that are still on
     * their way are refused. The reply is a success even if there was nothing to remove.
     */
    public static final String TIMESTAMP = "raftnsTimestamp";

    /**
     * In the reply to an extended registration or heartbeat: milliseconds until the next heartbeat, as the node
     * suggests; never more than a third of the silence that the broker asks to be tolerated.
     */
    public static final String HEARTBEAT_INTERVAL = "raftnsBeat";

    /**
     * In a request: any value says that a proxy relays it for a stock client. The certificate and the TLS of the
     * proxy's connection then give it no rights.
     */
    public static final String RELAYED = "raftnsRelayed";

    /** In a request: any value asks for a reply without callers' addresses, even if the sender may see them. */
    public static final String HIDE_CALLERS = "raftnsHideCallers";

    /** In a request: the version of the Java agent, which sends it on the connection of a stock client. */
    public static final String AGENT = "raftnsAgent";

    /** Beside {@link #AGENT}: the mode of RocketMQ's proxy, {@code cluster} or {@code local}, if the agent runs in one. */
    public static final String PROXY = "raftnsProxy";

    /** In a request of the agent: its parts that are active for the client of this connection, between commas. */
    public static final String PARTS = "raftnsParts";

    /** In a request of the agent: the {@linkplain BrokerUse broker names} that its application sends to. */
    public static final String BROKERS = "raftnsBrokers";

    /** Beside {@link #BROKERS}: those that it avoids. */
    public static final String AVOIDED = "raftnsAvoided";

    private ExtensionFields() {}

    /** Returns whether the name is that of a native field, in this or any other release. */
    public static boolean isOurs(String field) {
        return field.startsWith(REQUEST);
    }
}
