package io.github.raftns.rpc.message;

/** Names requests in words, for messages and the log. */
public final class RequestText {
    private RequestText() {}

    /** Returns a text such as "a request to delete a topic (216)". */
    public static String of(int code) {
        String purpose = purpose(code);
        return (purpose.isEmpty() ? "an unknown request" : "a request to " + purpose) + " (" + code + ")";
    }

    private static String purpose(int code) {
        return switch (code) {
            case RequestCode.PUT_KV -> "put a key-value item";
            case RequestCode.GET_KV -> "read a key-value item";
            case RequestCode.DELETE_KV -> "delete a key-value item";
            case RequestCode.REGISTER_BROKER -> "register a broker";
            case RequestCode.UNREGISTER_BROKER -> "unregister a broker";
            case RequestCode.LOOKUP_ROUTE -> "look up a route";
            case RequestCode.CLUSTER_INFO -> "list the clusters";
            case RequestCode.WIPE_WRITE_PERMISSION -> "wipe a write permission";
            case RequestCode.ALL_TOPICS,
                    RequestCode.CLUSTER_TOPICS,
                    RequestCode.SYSTEM_TOPICS,
                    RequestCode.UNIT_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_NOT_UNIT_TOPICS -> "list topics";
            case RequestCode.DELETE_TOPIC -> "delete a topic";
            case RequestCode.REGISTER_TOPIC -> "register a topic";
            case RequestCode.LIST_KV -> "list key-value items";
            case RequestCode.UPDATE_CONFIG, ControllerCode.UPDATE_CONTROLLER_CONFIG -> "change the configuration";
            case RequestCode.READ_CONFIG, ControllerCode.GET_CONTROLLER_CONFIG -> "read the configuration";
            case RequestCode.QUERY_DATA_VERSION -> "compare a broker's data version";
            case RequestCode.ADD_WRITE_PERMISSION -> "restore a write permission";
            case RequestCode.MEMBER_GROUP -> "list a broker's group";
            case RequestCode.HEARTBEAT -> "record a broker's heartbeat";
            case RequestCode.MIN_BROKER_ID_CHANGED -> "note the smallest broker id";
            case RequestCode.PROBE -> "answer a probe";
            case RequestCode.NODE_STATUS -> "read a node's status";
            case RequestCode.DIGEST_AT, RequestCode.COMPARE_STATE, RequestCode.RECOUNT, RequestCode.RECOUNT_BUCKET ->
                "verify the state";
            case RequestCode.BROKER_TABLE -> "list brokers";
            case RequestCode.KV_NAMESPACES -> "list key-value namespaces";
            case RequestCode.OPEN_SESSION -> "open a write session";
            case RequestCode.CLOSE_SESSION -> "close a write session";
            case RequestCode.LOOKUP_TOPICS -> "look up routes";
            case RequestCode.WATCH -> "watch routes";
            case RequestCode.END_WATCH -> "end a watch";
            case RequestCode.ROUTES_CHANGED -> "note changed routes";
            case RequestCode.ADMINISTER_CLUSTER -> "run a cluster command";
            case RequestCode.FIND_TOKEN -> "find the admin token";
            case RequestCode.EXPLAIN_TOPIC -> "explain a route";
            case RequestCode.LIST_EVENTS -> "list events";
            case RequestCode.DRAIN_BROKER -> "drain or undrain a broker";
            case RequestCode.LIST_CLIENTS -> "list clients";
            case RequestCode.LIST_FAILED_LOOKUPS -> "list failed lookups";
            case RequestCode.REPLACE_OUTER_ADDRESS -> "move an outer address";
            case RequestCode.OPERATE_FAILOVER -> "list failover groups or elect a master";
            case RequestCode.ADMINISTER_FAILOVER -> "adopt or import a failover group";
            case ControllerCode.ALTER_SYNC_STATE_SET -> "change the in-sync replicas";
            case ControllerCode.ELECT_MASTER -> "elect a master";
            case ControllerCode.REGISTER_BROKER, ControllerCode.GET_NEXT_BROKER_ID, ControllerCode.APPLY_BROKER_ID ->
                "join a failover group";
            case ControllerCode.GET_REPLICA_INFO, ControllerCode.GET_SYNC_STATE_DATA -> "read a failover group";
            case ControllerCode.GET_METADATA_INFO -> "find the controller";
            case ControllerCode.CLEAN_BROKER_DATA -> "clean a failover group";
            default -> "";
        };
    }
}
