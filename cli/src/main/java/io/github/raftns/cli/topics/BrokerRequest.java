package io.github.raftns.cli.topics;

import io.github.raftns.rpc.message.ResponseCode;
import java.util.Set;

/** Lists the requests to brokers under RocketMQ's names, each with the error codes that the caller handles itself. */
enum BrokerRequest {
    QUERY_CONSUMER_OFFSET(14, "tell an offset", ResponseCode.QUERY_NOT_FOUND),
    UPDATE_CONSUMER_OFFSET(
            15, "store offsets", ResponseCode.TOPIC_NOT_EXIST, BrokerRequest.SUBSCRIPTION_GROUP_NOT_EXIST),
    UPDATE_AND_CREATE_TOPIC(17, "write the topic"),
    GET_ALL_TOPIC_CONFIG(21, "list its topics"),
    GET_BROKER_CONFIG(26, "tell its settings"),
    GET_BROKER_RUNTIME_INFO(28, "tell its statistics"),
    GET_MAX_OFFSET(30, "tell the ends of its queues"),
    GET_MIN_OFFSET(31, "be asked for its queues"),
    GET_ALL_CONSUMER_OFFSET(43, "list its offsets"),
    GET_TIMER_METRICS(61, "count its timed messages"),
    UPDATE_AND_CREATE_SUBSCRIPTIONGROUP(200, "write the group"),
    GET_ALL_SUBSCRIPTIONGROUP_CONFIG(201, "list its groups"),
    GET_TOPIC_STATS_INFO(202, "look for the topic", ResponseCode.TOPIC_NOT_EXIST),
    GET_CONSUMER_CONNECTION_LIST(203, "list its consumers", BrokerRequest.CONSUMER_NOT_ONLINE),
    DELETE_TOPIC_IN_BROKER(215, "delete its empty copy of"),
    QUERY_TOPIC_CONSUME_BY_WHO(300, "list the readers of its topics"),
    QUERY_CONSUME_TIME_SPAN(303, "tell the age of messages in", ResponseCode.TOPIC_NOT_EXIST),
    GET_CONSUMER_RUNNING_INFO(
            307,
            "ask a consumer of",
            ResponseCode.SYSTEM_ERROR,
            ResponseCode.SYSTEM_BUSY,
            ResponseCode.REQUEST_CODE_NOT_SUPPORTED,
            BrokerRequest.CONSUME_MSG_TIMEOUT),
    UPDATE_AND_GET_GROUP_FORBIDDEN(353, "forbid a group to read"),
    SET_MESSAGE_REQUEST_MODE(401, "store the pop settings of", ResponseCode.TOPIC_NOT_EXIST),
    GET_ALL_MESSAGE_REQUEST_MODE(402, "list its pop settings");

    private static final int SUBSCRIPTION_GROUP_NOT_EXIST = 26;
    private static final int CONSUMER_NOT_ONLINE = 206;
    private static final int CONSUME_MSG_TIMEOUT = 207;

    final int code;

    /** This text follows "cannot" in an error message. */
    final String purpose;

    @SuppressWarnings("ImmutableEnumChecker") // it is unmodifiable
    final Set<Integer> expectedCodes;

    BrokerRequest(int code, String purpose, Integer... expectedCodes) {
        this.code = code;
        this.purpose = purpose;
        this.expectedCodes = Set.of(expectedCodes);
    }
}
