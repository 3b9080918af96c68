package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.GetKvRequest;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvValue;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles the key-value configuration requests {@code PUT_KV_CONFIG} (code 100), {@code GET_KV_CONFIG} (101), {@code
 * DELETE_KV_CONFIG} (102) and {@code GET_KVLIST_BY_NAMESPACE} (219). As in stock RocketMQ, deleting a missing item
 * succeeds, and reading one fails with the same remark. Called on event loops.
 */
final class KvHandler {
    private static final String NO_ITEM = "No config item, Namespace: ";

    private final AdminWrites writes;

    KvHandler(AdminWrites writes) {
        this.writes = writes;
    }

    void put(RequestContext context, PutKvRequest request) {
        writes.write(context, new PutKv(request.item(), request.value()), (view, outcome) -> Response.ok());
    }

    void delete(RequestContext context, DeleteKvRequest request) {
        writes.write(context, new DeleteKv(request.item()), (view, outcome) -> Response.ok());
    }

    void get(RequestContext context, GetKvRequest request) {
        KvValue value = context.view().configuration().value(request.item());
        SortedMap<String, String> fields = new TreeMap<>();
        if (value == null) {
            context.reply(new Response(
                    ResponseCode.QUERY_NOT_FOUND,
                    NO_ITEM + request.item().namespace() + " Key: "
                            + request.item().key(),
                    fields,
                    EncodedBody.EMPTY));
            return;
        }
        fields.put("value", value.text());
        context.reply(Response.ok(fields, EncodedBody.EMPTY));
    }

    void list(RequestContext context, ListKvRequest request) {
        EncodedBody items = context.view().configuration().itemsBody(request.namespace());
        context.reply(
                items == null
                        ? Response.error(ResponseCode.QUERY_NOT_FOUND, NO_ITEM + request.namespace())
                        : Response.ok(items));
    }
}
