package io.github.raftns.cli.command.manage;

import io.github.raftns.rpc.model.HostPort;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds the argument of {@code ns member add}, which has the form of an entry of {@code raft.peers}. */
public record NewMember(String id, HostPort remotingAddress, HostPort raftAddress) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern FORM = Pattern.compile(
            "([^=]*)=([A-Za-z0-9._-]+|\\[[0-9A-Fa-f.]*:[0-9A-Fa-f:.]+(?:%[\\w.-]+)?\\]):(\\d{1,9}):(\\d{1,9})");

    /**
     * Reads {@code ID=HOST:PORT:RAFTPORT} without resolving the host.
     *
     * @throws IllegalArgumentException when the text has another form
     */
    public static NewMember parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not ID=HOST:PORT:RAFTPORT, such as 4=ns4:9876:19876 or 4=[::1]:9876:19876");
        }
        String id = parts.group(1);
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "node id '" + id + "' is not 1 to 64 letters, digits, dots, dashes or underscores");
        }
        HostPort remoting = HostPort.parse(parts.group(2) + ":" + parts.group(3));
        HostPort raft = HostPort.parse(parts.group(2) + ":" + parts.group(4));
        if (remoting.equals(raft)) {
            throw new IllegalArgumentException("'" + text + "' names one port twice; the Raft port must be another");
        }
        return new NewMember(id, remoting, raft);
    }
}
