package io.github.raftns.client.registration;

import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.codec.DataVersionBody;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster as a broker sees it: knows one broker, by the rules that nodes keep, and fails in the way that the test
 * says. For one thread.
 */
final class Registrar implements Caller {
    static final HostPort NODE = new HostPort("ns-1", 9876);

    private final RegistrationBodyDecoder decoder = new RegistrationBodyDecoder(BodyLimits.defaults());
    private final List<Call> calls = new ArrayList<>();
    private long epochs;

    /** Of the broker; 0 = not registered. */
    volatile long epoch;

    final SortedMap<TopicName, ReportedTopic> topics = new TreeMap<>();
    DataVersion version = DataVersion.INITIAL;
    /** What nodes suggest; empty = they do not. */
    String heartbeatMillis = "";
    /** Instead of the answer that a healthy cluster gives; null = it is healthy. */
    Caller fault;

    @Override
    public CompletableFuture<Reply> call(Call call) {
        calls.add(call);
        return fault == null ? well(call) : fault.call(call);
    }

    /** Does what is asked and answers. */
    CompletableFuture<Reply> well(Call call) {
        Response response = take(call.code(), call.fields(), call.body());
        IncomingResponse received =
                new IncomingResponse(response.code(), response.remark(), response.extFields(), response.body());
        return CompletableFuture.completedFuture(new Reply(received, Stamp.NONE, NODE, false, 0, List.of()));
    }

    /** The same as a node does it. */
    Response take(IncomingRequest request) {
        return take(request.code(), request.extFields(), request.body());
    }

    private Response take(int code, SortedMap<String, String> fields, EncodedBody body) {
        return switch (code) {
            case RequestCode.REGISTER_BROKER -> register(fields, body);
            case RequestCode.QUERY_DATA_VERSION -> heartbeat(fields, body);
            case RequestCode.UNREGISTER_BROKER -> unregister(fields);
            default -> throw new AssertionError("a broker asks for " + code);
        };
    }

    /** The requests since the last look, by their codes. */
    List<Integer> codes() {
        return takeCalls().stream().map(Call::code).toList();
    }

    List<Call> takeCalls() {
        List<Call> taken = List.copyOf(calls);
        calls.clear();
        return taken;
    }

    /** What a report says. */
    TopicTable table(Call report) {
        return table(report.fields(), report.body());
    }

    private TopicTable table(SortedMap<String, String> fields, EncodedBody body) {
        try {
            int checksum = Integer.parseInt(fields.get("bodyCrc32"));
            return decoder.decode(body.buffer(), false, 493, checksum);
        } catch (BodyException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    private Response register(SortedMap<String, String> asked, EncodedBody body) {
        TopicTable table = table(asked, body);
        if (asked.containsKey(ExtensionFields.EPOCH) && !isKnown(asked)) {
            return response(ResponseCode.UNKNOWN_EPOCH, new TreeMap<>());
        }
        if (epoch == 0) {
            epoch = ++epochs;
            topics.clear();
        }
        table.topics().forEach(topic -> topics.put(topic.name(), topic));
        version = table.version();
        return response(ResponseCode.SUCCESS, new TreeMap<>(Map.of(ExtensionFields.EPOCH, Long.toString(epoch))));
    }

    private Response heartbeat(SortedMap<String, String> asked, EncodedBody body) {
        if (!isKnown(asked)) {
            return response(ResponseCode.UNKNOWN_EPOCH, new TreeMap<>());
        }
        try {
            boolean changed = !version.equals(DataVersionBody.decode(body.buffer()));
            return response(ResponseCode.SUCCESS, new TreeMap<>(Map.of("changed", Boolean.toString(changed))));
        } catch (BodyException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    private Response unregister(SortedMap<String, String> asked) {
        if (asked.containsKey(ExtensionFields.EPOCH) && !isKnown(asked)) {
            return response(ResponseCode.UNKNOWN_EPOCH, new TreeMap<>());
        }
        epoch = 0;
        return response(ResponseCode.SUCCESS, new TreeMap<>());
    }

    private boolean isKnown(SortedMap<String, String> asked) {
        return Long.toString(epoch).equals(asked.get(ExtensionFields.EPOCH));
    }

    private Response response(int code, SortedMap<String, String> fields) {
        if (!heartbeatMillis.isEmpty()) {
            fields.put(ExtensionFields.HEARTBEAT_INTERVAL, heartbeatMillis);
        }
        return new Response(code, "as scripted", fields, EncodedBody.EMPTY);
    }

    /** An answer with these fields, whatever was asked. */
    static Reply answer(int code, SortedMap<String, String> fields) {
        return new Reply(
                new IncomingResponse(code, "as scripted", fields, EncodedBody.EMPTY),
                Stamp.NONE,
                NODE,
                false,
                0,
                List.of());
    }
}
