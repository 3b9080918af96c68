package io.github.raftns.rpc.message;

/** Builds the replies that depend on no state, with the stock NameServer's texts where it has any. */
public final class FrameworkReplies {
    /** The remark of a {@code SYSTEM_BUSY} that is sent because queues are full. */
    public static final String OVERLOADED = "[OVERLOAD]system busy, start flow control for a while";

    private static final String UNKNOWN_TOPIC = "No topic route info in name server for the topic: ";
    private static final String SEE = "\nSee https://rocketmq.apache.org/docs/bestPractice/06FAQ for further details.";

    private FrameworkReplies() {}

    /** Returns whether the remark of a {@code SYSTEM_BUSY} means a rejection, and not an unknown outcome. */
    public static boolean saysNothingChanged(String remark) {
        return OVERLOADED.equals(remark) || (remark != null && remark.contains("nothing was changed"));
    }

    /** Returns the reply to an unsupported request code. Stock's remark has the leading space too. */
    public static Response notSupported(int code) {
        return Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, " request type " + code + " not supported");
    }

    /** Returns the reply to a lookup of a topic that certainly does not exist. */
    public static Response unknownTopic(String topic) {
        return Response.error(ResponseCode.TOPIC_NOT_EXIST, UNKNOWN_TOPIC + topic + SEE);
    }

    /**
     * Returns the reply to an invalid stock request. A lookup never gets another error than "no such topic", because a
     * stock producer reacts to any error code by auto-creating the topic. As in stock, a lookup without a valid topic
     * name gets that reply.
     */
    public static Response invalid(InvalidRequest request) {
        return request.code() == RequestCode.LOOKUP_ROUTE
                ? unknownTopic(request.problem())
                : Response.error(ResponseCode.SYSTEM_ERROR, request.problem());
    }

    /** Returns the reply to a request that is rejected for overload before any work was done. */
    public static Response busy() {
        return Response.error(ResponseCode.SYSTEM_BUSY, OVERLOADED);
    }

    /** Returns the reply to a request whose handler failed. It has no stack trace, which the caller logs. */
    public static Response failed(Throwable fault) {
        return Response.error(ResponseCode.SYSTEM_ERROR, fault.toString());
    }
}
