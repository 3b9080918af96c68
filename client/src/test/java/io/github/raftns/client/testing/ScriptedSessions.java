package io.github.raftns.client.testing;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.SessionClose;
import io.github.raftns.rpc.wire.SessionOpened;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** What a cluster keeps of its writers' sessions, shared by its scripted nodes. One thread at a time. */
public final class ScriptedSessions implements Function<IncomingRequest, Response> {
    /** The value of every change that was applied, in order. */
    public final List<String> applied = new ArrayList<>();

    public final Set<Long> open = new HashSet<>();
    public int window = 32;
    /** One more is refused. */
    public int sessionsMax = 4_096;
    /** Sessions that were asked for, refused ones included. */
    public int asked;
    /** Numbers in flight at once, at most. */
    public long widest;

    private final Map<String, Response> results = new HashMap<>();
    private final Map<Long, Long> lowest = new HashMap<>();
    private long next = 100;

    @Override
    public synchronized Response apply(IncomingRequest request) {
        if (request.code() == RequestCode.OPEN_SESSION) {
            asked++;
            if (open.size() >= sessionsMax) {
                return Response.error(ResponseCode.SYSTEM_ERROR, "refused, the table is full");
            }
            open.add(++next);
            SessionOpened opened = SessionOpened.newBuilder()
                    .setSession(next)
                    .setWindow(window)
                    .setIdleMillis(600_000)
                    .build();
            return Response.ok(EncodedBody.owning(opened.toByteArray()));
        }
        if (request.code() == RequestCode.CLOSE_SESSION) {
            open.remove(closed(request));
            return Response.ok();
        }
        long session = Long.parseLong(request.extFields().get(ExtensionFields.SESSION));
        long number = Long.parseLong(request.extFields().get(ExtensionFields.SEQUENCE));
        long from = Long.parseLong(request.extFields().get(ExtensionFields.LOWEST));
        if (number - from >= window) {
            return Response.error(ResponseCode.SYSTEM_ERROR, "not in the window");
        }
        widest = Math.max(widest, number - from + 1);
        lowest.merge(session, from, Math::max);
        if (!open.contains(session) || number < lowest.get(session)) {
            return Response.error(ResponseCode.SESSION_EXPIRED, "there is no session " + session + " any more");
        }
        return results.computeIfAbsent(session + "/" + number, key -> {
            applied.add(request.extFields().get("value"));
            return Response.ok();
        });
    }

    private static long closed(IncomingRequest request) {
        try {
            return SessionClose.parseFrom(request.body().buffer()).getSession();
        } catch (InvalidProtocolBufferException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }
}
