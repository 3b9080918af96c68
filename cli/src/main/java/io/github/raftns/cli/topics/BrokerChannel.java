package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Sends requests to one process of a broker, and waits for the replies. A failure names the broker and the request. */
final class BrokerChannel {
    /** Paging restarts whenever the broker's table changes, as it does for each new consumer group. */
    private static final int RESTARTS_MAX = 1;

    private static final int IN_FLIGHT_MAX = 64;

    private final String broker;
    private final BrokerConnector.Connection connection;

    /** Describes a reply that holds a part of a table. */
    interface Page {
        int size();

        /** Returns the version of the whole table, to be sent back unchanged, or null if the broker gives none. */
        JsonNode dataVersion();
    }

    BrokerChannel(BrokerConnector connector, BrokerName name, BrokerAddress address) {
        broker = name + " at " + address;
        try {
            connection = connector.connect(address.hostPort());
        } catch (IllegalArgumentException malformed) {
            throw new TopicsFailure(broker + " cannot be dialled; correct its brokerIP1", malformed);
        }
    }

    /** @param subject the topic or group to name in an error message; may be empty */
    IncomingResponse ask(BrokerRequest request, String subject, Map<String, ?> fields) {
        return ask(request, subject, fields, EncodedBody.EMPTY);
    }

    IncomingResponse askWithJson(BrokerRequest request, String subject, Object body) {
        return ask(request, subject, Map.of(), EncodedBody.utf8(JsonRecords.MAPPER.writeValueAsString(body)));
    }

    private IncomingResponse ask(BrokerRequest request, String subject, Map<String, ?> fields, EncodedBody body) {
        SortedMap<String, String> texts = new TreeMap<>();
        fields.forEach((name, value) -> texts.put(name, value.toString()));
        try {
            return connection.send(OutgoingRequest.of(request.code, texts, body), request.expectedCodes);
        } catch (CallFailed failed) {
            throw new TopicsFailure(
                    (broker + " cannot " + request.purpose + " " + subject).strip() + ": " + failed.getMessage(),
                    failed);
        }
    }

    /** Sends cheap requests, several at a time, and stops at the first failure. */
    <T> void askAll(
            BrokerRequest request,
            Collection<T> items,
            Function<T, Map<String, ?>> fields,
            BiConsumer<T, IncomingResponse> sink) {
        InFlight.ask(items, IN_FLIGHT_MAX, item -> ask(request, "", fields.apply(item)), (item, reply) -> {
            sink.accept(item, reply);
            return true;
        });
    }

    /**
     * Reads a table that brokers from 5.3.4 on may split into pages. If the table keeps changing, this requests it in
     * one piece, which costs the broker more memory.
     *
     * @param item "Topic" or "Group", as in the names of the paging fields
     */
    <P extends Page> List<P> askForPages(BrokerRequest request, String item, Class<P> type) {
        List<P> pages = new ArrayList<>();
        String version = "";
        int count = 0;
        for (int restarts = 0; restarts <= RESTARTS_MAX; ) {
            Map<String, Object> fields =
                    new HashMap<>(Map.of(item.toLowerCase(Locale.ROOT) + "Seq", count, "max" + item + "Num", 2_000));
            if (count > 0) {
                fields.put("dataVersion", version);
            }
            IncomingResponse reply = ask(request, "", fields);
            P page = json(reply, type);
            int size = page.size();
            String versionOfPage = Objects.toString(page.dataVersion(), "{}");
            if (count > 0 && (size == 0 || !versionOfPage.equals(version))) {
                pages.clear();
                count = 0;
                restarts++;
                continue;
            }
            pages.add(page);
            version = versionOfPage;
            count += size;
            if (size == 0 || count >= Long.parseLong(reply.extFields().getOrDefault("total" + item + "Num", "0"))) {
                return pages;
            }
        }
        return List.of(askForJson(request, type));
    }

    /** Sends a request that has no fields, and reads its reply. */
    <T> T askForJson(BrokerRequest request, Class<T> type) {
        return json(ask(request, "", Map.of()), type);
    }

    <T> T json(IncomingResponse reply, Class<T> type) {
        try {
            return JsonRecords.read(reply.body(), type);
        } catch (IOException unreadable) {
            throw new TopicsFailure(broker + " sends JSON that cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    @Override
    public String toString() {
        return broker;
    }
}
