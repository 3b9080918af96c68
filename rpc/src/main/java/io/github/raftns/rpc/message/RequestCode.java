package io.github.raftns.rpc.message;

/**
 * Lists the request codes: RocketMQ's own and, from 29001 on, raftns's native ones. {@link Request} says how to add
 * one.
 *
 * <p>RocketMQ has other names for these constants:
 *
 * <pre>
 * here                             in RocketMQ
 * PUT_KV                           PUT_KV_CONFIG
 * GET_KV                           GET_KV_CONFIG
 * DELETE_KV                        DELETE_KV_CONFIG
 * LOOKUP_ROUTE                     GET_ROUTEINFO_BY_TOPIC
 * CLUSTER_INFO                     GET_BROKER_CLUSTER_INFO
 * WIPE_WRITE_PERMISSION            WIPE_WRITE_PERM_OF_BROKER
 * ALL_TOPICS                       GET_ALL_TOPIC_LIST_FROM_NAMESERVER
 * DELETE_TOPIC                     DELETE_TOPIC_IN_NAMESRV
 * REGISTER_TOPIC                   REGISTER_TOPIC_IN_NAMESRV
 * LIST_KV                          GET_KVLIST_BY_NAMESPACE
 * CLUSTER_TOPICS                   GET_TOPICS_BY_CLUSTER
 * SYSTEM_TOPICS                    GET_SYSTEM_TOPIC_LIST_FROM_NS
 * UNIT_TOPICS                      GET_UNIT_TOPIC_LIST
 * UNIT_SUBSCRIBED_TOPICS           GET_HAS_UNIT_SUB_TOPIC_LIST
 * UNIT_SUBSCRIBED_NOT_UNIT_TOPICS  GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST
 * UPDATE_CONFIG                    UPDATE_NAMESRV_CONFIG
 * READ_CONFIG                      GET_NAMESRV_CONFIG
 * ADD_WRITE_PERMISSION             ADD_WRITE_PERM_OF_BROKER
 * MEMBER_GROUP                     GET_BROKER_MEMBER_GROUP
 * HEARTBEAT                        BROKER_HEARTBEAT
 * MIN_BROKER_ID_CHANGED            NOTIFY_MIN_BROKER_ID_CHANGE
 * </pre>
 */
public final class RequestCode {
    public static final int PUT_KV = 100;
    public static final int GET_KV = 101;
    public static final int DELETE_KV = 102;
    public static final int REGISTER_BROKER = 103;
    public static final int UNREGISTER_BROKER = 104;
    public static final int LOOKUP_ROUTE = 105;
    public static final int CLUSTER_INFO = 106;
    public static final int WIPE_WRITE_PERMISSION = 205;
    public static final int ALL_TOPICS = 206;
    public static final int DELETE_TOPIC = 216;
    public static final int REGISTER_TOPIC = 217;
    public static final int LIST_KV = 219;
    public static final int CLUSTER_TOPICS = 224;
    public static final int SYSTEM_TOPICS = 304;
    public static final int UNIT_TOPICS = 311;
    public static final int UNIT_SUBSCRIBED_TOPICS = 312;
    public static final int UNIT_SUBSCRIBED_NOT_UNIT_TOPICS = 313;
    public static final int UPDATE_CONFIG = 318;
    public static final int READ_CONFIG = 319;
    public static final int QUERY_DATA_VERSION = 322;
    public static final int ADD_WRITE_PERMISSION = 327;
    public static final int MEMBER_GROUP = 901;
    public static final int HEARTBEAT = 904;
    /** Sent to brokers, oneway: the smallest id of their group has changed. */
    public static final int MIN_BROKER_ID_CHANGED = 905;

    /**
     * Sent as a liveness probe on a broker's own connection. No release knows this code, so a working broker at once
     * answers code 3 (not supported). A stock broker also logs an error.
     */
    public static final int PROBE = 20_001;

    /** Native: this node's role, term, applied index and members. */
    public static final int NODE_STATUS = 29001;
    /** Native: the state digest at one index. */
    public static final int DIGEST_AT = 29002;
    /** Native: every broker with its epoch and lease, and whether its write permission is wiped. */
    public static final int BROKER_TABLE = 29003;
    /** Native: append a comparison entry to the log; every node keeps its state at that index for a recount. */
    public static final int COMPARE_STATE = 29004;
    /** Native: recompute the digest at a comparison entry from the rows and from the view, by bucket. */
    public static final int RECOUNT = 29005;
    /** Native: the row digests of one bucket at a comparison entry. */
    public static final int RECOUNT_BUCKET = 29006;
    /** Native: the namespaces of the key-value configuration, which no stock request lists. */
    public static final int KV_NAMESPACES = 29007;

    /** Native: open a session for writes that are to be applied once. */
    public static final int OPEN_SESSION = 29010;
    /** Native: end a session. */
    public static final int CLOSE_SESSION = 29011;
    /** Native: the routes of many topics in one round trip. */
    public static final int LOOKUP_TOPICS = 29020;
    /** Native: start sending route changes on this connection. */
    public static final int WATCH = 29030;
    /** Native: stop sending route changes. */
    public static final int END_WATCH = 29031;
    /** Native, sent to watchers, who answer it: which topics have changed. */
    public static final int ROUTES_CHANGED = 29032;

    /** Membership, backup, recovery and upgrade commands; the bodies are in {@code admin.proto}. */
    public static final int ADMINISTER_CLUSTER = 29040;
    /** Native: the path of this node's {@code admin-token} in UTF-8, or nothing for a caller on another host. */
    public static final int FIND_TOKEN = 29041;

    /** Native: why a topic has the route that it has. The bodies of these five are in {@code inspection.proto}. */
    public static final int EXPLAIN_TOPIC = 29050;
    /** Native: a page of the history of changes. */
    public static final int LIST_EVENTS = 29051;
    /** Native: drain a broker name, or restore its write permission. */
    public static final int DRAIN_BROKER = 29052;
    /** Native: who is connected to this node. */
    public static final int LIST_CLIENTS = 29053;

    /** Native: move an outer address to another registered address of its broker name. */
    public static final int REPLACE_OUTER_ADDRESS = 29054;

    /** Native: the topics whose lookups have recently failed here; the bodies are in {@code lookups.proto}. */
    public static final int LIST_FAILED_LOOKUPS = 29055;

    public static final int OPERATE_FAILOVER = 29060;
    public static final int ADMINISTER_FAILOVER = 29061;

    private RequestCode() {}
}
