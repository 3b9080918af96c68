package io.github.raftns.namesrv.request.access;

import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.EnumSet;
import java.util.Set;

/** Groups the requests by the roles that may send them. */
public enum Privilege {
    READ("reader", Role.READER, Role.BROKER, Role.ADDRESS_WRITER, Role.OPERATOR),
    REGISTER("broker", Role.BROKER),
    /** Both brokers and {@code mqadmin} announce single topics. */
    REGISTER_TOPIC("broker or operator", Role.BROKER, Role.OPERATOR),
    /** Moves or removes an outer address. */
    MAP_ADDRESS("address-writer or operator", Role.ADDRESS_WRITER, Role.OPERATOR),
    OPERATE("operator", Role.OPERATOR),
    ADMINISTER("admin");

    private final String neededRole;

    @SuppressWarnings("ImmutableEnumChecker") // never changed or handed out
    private final Set<Role> roles;

    Privilege(String neededRole, Role... besideAdmin) {
        this.neededRole = neededRole;
        this.roles = EnumSet.of(Role.ADMIN, besideAdmin);
    }

    public boolean isGrantedTo(Role role) {
        return roles.contains(role);
    }

    /** Returns the names of the lowest roles that have this privilege, for messages. */
    String neededRole() {
        return neededRole;
    }

    /**
     * Returns the privilege that a request needs. An unlisted code needs {@code admin}, so a new request is safe by
     * default. A test fails for every constant of {@link RequestCode} that its table of roles lacks.
     */
    public static Privilege of(int code) {
        return switch (code) {
            case RequestCode.LOOKUP_ROUTE,
                    RequestCode.GET_KV,
                    RequestCode.CLUSTER_INFO,
                    RequestCode.ALL_TOPICS,
                    RequestCode.LIST_KV,
                    RequestCode.CLUSTER_TOPICS,
                    RequestCode.SYSTEM_TOPICS,
                    RequestCode.UNIT_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_NOT_UNIT_TOPICS,
                    RequestCode.MEMBER_GROUP,
                    RequestCode.NODE_STATUS,
                    RequestCode.KV_NAMESPACES,
                    RequestCode.LOOKUP_TOPICS,
                    RequestCode.WATCH,
                    RequestCode.END_WATCH -> READ;
            case RequestCode.REGISTER_BROKER,
                    RequestCode.UNREGISTER_BROKER,
                    RequestCode.QUERY_DATA_VERSION,
                    RequestCode.HEARTBEAT -> REGISTER;
            case RequestCode.REGISTER_TOPIC -> REGISTER_TOPIC;
            case RequestCode.REPLACE_OUTER_ADDRESS -> MAP_ADDRESS;
            case RequestCode.PUT_KV,
                    RequestCode.DELETE_KV,
                    RequestCode.WIPE_WRITE_PERMISSION,
                    RequestCode.ADD_WRITE_PERMISSION,
                    RequestCode.DELETE_TOPIC,
                    RequestCode.READ_CONFIG,
                    RequestCode.DIGEST_AT,
                    RequestCode.BROKER_TABLE,
                    RequestCode.COMPARE_STATE,
                    RequestCode.RECOUNT,
                    RequestCode.RECOUNT_BUCKET,
                    RequestCode.OPEN_SESSION,
                    RequestCode.CLOSE_SESSION,
                    RequestCode.EXPLAIN_TOPIC,
                    RequestCode.LIST_EVENTS,
                    RequestCode.LIST_FAILED_LOOKUPS,
                    RequestCode.LIST_CLIENTS,
                    RequestCode.OPERATE_FAILOVER,
                    RequestCode.DRAIN_BROKER -> OPERATE;
            default -> ADMINISTER;
        };
    }

    /** Returns what a request about broker failover needs. */
    public static Privilege of(FailoverRequest.Kind kind) {
        return switch (kind) {
            case READ, NEXT_ID, CLAIM_ID, REGISTER, ASK_FOR_ELECTION, CHANGE_SET -> REGISTER;
            case LIST_ALL, LIST, DESIGNATE, CLEAN -> OPERATE;
            case ADOPT, IMPORT, UNRECOGNIZED -> ADMINISTER;
        };
    }
}
