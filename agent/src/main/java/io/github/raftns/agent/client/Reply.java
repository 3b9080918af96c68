package io.github.raftns.agent.client;

import java.util.Map;
import java.util.Optional;

/** Holds the header of a NameServer's response. */
public final class Reply {
    public static final int SUCCESS = 0;
    private static final int QUERY_NOT_FOUND = 22;

    private final int code;
    private final String remark;
    private final Map<String, String> fields;

    /** The remark and the ext-fields may be null. */
    public Reply(int code, String remark, Map<String, String> fields) {
        this.code = code;
        this.remark = remark;
        this.fields = fields;
    }

    public boolean isSuccess() {
        return code == SUCCESS;
    }

    /** Returns whether a read was served, whether or not it found something. */
    public boolean isAllowedRead() {
        return code == SUCCESS || code == QUERY_NOT_FOUND;
    }

    public Optional<String> field(String name) {
        return Optional.ofNullable(fields).map(present -> present.get(name));
    }

    @Override
    public String toString() {
        return "code " + code + (remark == null ? "" : ", " + remark);
    }
}
