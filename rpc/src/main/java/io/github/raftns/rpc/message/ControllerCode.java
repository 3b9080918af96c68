package io.github.raftns.rpc.message;

/** Lists the codes of RocketMQ's controller protocol, which is served on a port of its own. */
public final class ControllerCode {
    // Requests. A heartbeat has the code that it has at a NameServer.
    public static final int CHANGE_SET = 1001;
    public static final int ELECT = 1002;
    public static final int REGISTER = 1003;
    public static final int READ_GROUP = 1004;
    public static final int FIND_LEADER = 1005;
    public static final int LIST_GROUPS = 1006;
    public static final int ROLE_NOTICE = 1008;
    public static final int UPDATE_CONFIG = 1009;
    public static final int READ_CONFIG = 1010;
    public static final int CLEAN = 1011;
    public static final int NEXT_ID = 1012;
    public static final int CLAIM_ID = 1013;

    // Responses.
    public static final int WRONG_MASTER_EPOCH = 2000;
    public static final int WRONG_SET_EPOCH = 2001;
    public static final int NOT_MASTER = 2002;
    public static final int UNKNOWN_REPLICA = 2003;
    public static final int INVALID_REQUEST = 2005;
    public static final int REPLICA_NOT_ALIVE = 2006;
    public static final int NOT_LEADER = 2007;
    public static final int UNKNOWN_GROUP = 2008;
    public static final int CLEAN_REFUSED = 2009;
    public static final int NOT_REGISTERED = 2010;
    public static final int MASTER_EXISTS = 2011;
    public static final int ELECTION_FAILED = 2012;
    public static final int SET_REFUSED = 2013;
    public static final int INVALID_ID = 2014;

    private ControllerCode() {}
}
