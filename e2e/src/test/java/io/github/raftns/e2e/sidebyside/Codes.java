package io.github.raftns.e2e.sidebyside;

import java.util.Set;

/**
 * Lists the request codes of a stock NameServer. They come from RocketMQ's {@code RequestCode}, not from the code under
 * test.
 */
final class Codes {
    static final int PUT_KV = 100;
    static final int GET_KV = 101;
    static final int DELETE_KV = 102;
    static final int REGISTER_BROKER = 103;
    static final int UNREGISTER_BROKER = 104;
    static final int ROUTE = 105;
    static final int CLUSTER_INFO = 106;
    static final int WIPE = 205;
    static final int ALL_TOPICS = 206;
    static final int DELETE_TOPIC = 216;
    static final int REGISTER_TOPIC = 217;
    static final int LIST_KV = 219;
    static final int CLUSTER_TOPICS = 224;
    static final int SYSTEM_TOPICS = 304;
    static final int UNIT_TOPICS = 311;
    static final int UNIT_SUBSCRIBED = 312;
    static final int UNIT_SUBSCRIBED_NOT_UNIT = 313;
    static final int UPDATE_CONFIG = 318;
    static final int READ_CONFIG = 319;
    static final int QUERY_VERSION = 322;
    static final int ADD_WRITE = 327;
    static final int MEMBER_GROUP = 901;
    static final int HEARTBEAT = 904;

    static final Set<Integer> STOCK = Set.of(
            PUT_KV,
            GET_KV,
            DELETE_KV,
            REGISTER_BROKER,
            UNREGISTER_BROKER,
            ROUTE,
            CLUSTER_INFO,
            WIPE,
            ALL_TOPICS,
            DELETE_TOPIC,
            REGISTER_TOPIC,
            LIST_KV,
            CLUSTER_TOPICS,
            SYSTEM_TOPICS,
            UNIT_TOPICS,
            UNIT_SUBSCRIBED,
            UNIT_SUBSCRIBED_NOT_UNIT,
            UPDATE_CONFIG,
            READ_CONFIG,
            QUERY_VERSION,
            ADD_WRITE,
            MEMBER_GROUP,
            HEARTBEAT);

    private Codes() {}
}
