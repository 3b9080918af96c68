package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.inspect.OuterAddressReport;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.OuterAddressText;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.wire.ReplaceAddressReply;
import io.github.raftns.rpc.wire.ReplaceAddressRequest;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles {@code REPLACE_OUTER_ADDRESS}, which moves an outer address to another registered address of its broker name.
 * Nodes ignore both of two mappings that clash, so this handler checks for a clash itself. Two concurrent writes of one
 * address can still clash, and the reply to the later one reports that. Called on event loops.
 */
final class OuterAddressHandler {
    /** The limit is far above any number of replicas. It keeps an address-writer from filling the key-value items. */
    private static final int MAPPINGS_OF_NAME_MAX = 32;

    private final AdminWrites writes;

    OuterAddressHandler(AdminWrites writes) {
        this.writes = writes;
    }

    void handle(RequestContext context, NativeRequest request) throws InvalidProtocolBufferException {
        OuterAddressMapping wanted = NativeFields.read(
                ReplaceAddressRequest.parseFrom(request.body().buffer()),
                asked -> OuterAddressMapping.parse(asked.getBroker(), asked.getRegistered(), asked.getOuter()));
        RouteView view = context.view();
        OuterAddresses before = view.configuration().addresses(AddressView.OUTER);
        SortedMap<String, KvValue> replaced = new TreeMap<>();
        for (OuterAddressMapping other : before.clashesOf(wanted).toList()) {
            if (!other.broker().equals(wanted.broker()) || !other.leadsTo(wanted.outer())) {
                context.reply(ok(problem(OuterAddressText.refusal(wanted, other))));
                return;
            }
            if (isLive(view, other)) {
                context.reply(ok(problem(other.broker() + " is still live at " + other.registered() + ", which has "
                                + other.outer() + "; try again when that broker has stopped")
                        .setFormerIsLive(true)));
                return;
            }
            replaced.put(other.key(), view.configuration().value(item(other)));
        }
        if (replaced.isEmpty() && othersOfName(before, wanted) >= MAPPINGS_OF_NAME_MAX) {
            context.reply(ok(problem(wanted.broker() + " has " + MAPPINGS_OF_NAME_MAX
                    + " outer addresses already; remove those that 'ns address list' shows as absent")));
            return;
        }
        String outer = wanted.outer().toString();
        OuterAddresses after = before.with(Map.of(wanted.key(), outer), replaced.keySet());
        Optional<String> taken =
                OuterAddressText.newlyTaken(
                                new OuterAddressReport(view).liveBrokers().toList(), before, after)
                        .stream()
                        .findFirst();
        if (taken.isPresent()) {
            context.reply(ok(problem(taken.get())));
            return;
        }
        ReplaceAddressReply.Builder reply = ReplaceAddressReply.newBuilder().setBrokerIsLive(isLive(view, wanted));
        replaced.forEach((key, value) -> reply.putFormer(key, value.text()));
        Optional.ofNullable(view.configuration().value(item(wanted)))
                .ifPresent(value -> reply.putFormer(wanted.key(), value.text()));
        writes.submit(
                context,
                new ReplaceKv(new PutKv(item(wanted), new KvValue(outer)), replaced),
                (written, outcome) -> ok(reply.setProblem(whyIgnored(written, wanted))));
    }

    private static long othersOfName(OuterAddresses addresses, OuterAddressMapping mapping) {
        return addresses.mappings().values().stream()
                .filter(other -> other.broker().equals(mapping.broker())
                        && !other.registered().equals(mapping.registered()))
                .count();
    }

    /** Returns why the new mapping is ignored, or "". Another write may have taken the address since the check. */
    private static String whyIgnored(RouteView view, OuterAddressMapping mapping) {
        String reason =
                view.configuration().addresses(AddressView.OUTER).ignored().get(mapping.key());
        return reason == null ? "" : OuterAddressText.ignored(mapping.key(), reason);
    }

    private static boolean isLive(RouteView view, OuterAddressMapping mapping) {
        ReplicaRecord replica = view.replicaByAddress(mapping.broker(), mapping.registered());
        return replica != null && !replica.isFenced();
    }

    private static KvKey item(OuterAddressMapping mapping) {
        return new KvKey(OuterAddressMapping.NAMESPACE, mapping.key());
    }

    private static ReplaceAddressReply.Builder problem(String problem) {
        return ReplaceAddressReply.newBuilder().setProblem(problem);
    }

    private static Response ok(ReplaceAddressReply.Builder reply) {
        return Response.ok(EncodedBody.owning(reply.build().toByteArray()));
    }
}
