package io.github.raftns.rpc.codec;

/** Names the one attribute of a 5.x topic that a node keeps. Other attributes are skipped, whatever their form. */
final class TopicAttributes {

    static final String FIELD = "attributes";
    static final String MESSAGE_TYPE = "message.type";
    static final String FIFO = "FIFO";

    /** The attribute of a FIFO topic in JSON, as brokers write it. */
    static final String FIFO_ENTRY = "\"" + MESSAGE_TYPE + "\":\"" + FIFO + "\"";

    private TopicAttributes() {}
}
