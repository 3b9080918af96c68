package io.github.raftns.namesrv.request.access;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the requests to the NameServer's port that ask for more than a stock NameServer gives there. */
final class BeyondStock {
    private BeyondStock() {}

    /** Returns whether an anonymous caller may get less than the holder of the token, even without a policy. */
    static boolean isAskedBy(int code) {
        return switch (code) {
            case RequestCode.NODE_STATUS,
                    RequestCode.LIST_CLIENTS,
                    RequestCode.LIST_EVENTS,
                    RequestCode.LIST_FAILED_LOOKUPS,
                    RequestCode.EXPLAIN_TOPIC,
                    RequestCode.OPERATE_FAILOVER,
                    RequestCode.ADMINISTER_FAILOVER,
                    RequestCode.UPDATE_CONFIG -> true;
            default -> false;
        };
    }

    /**
     * Returns what the request does, if stock RocketMQ serves that only at its controller's port. A firewall can keep
     * applications from that port, so they must not get the same rights at this one.
     */
    static Optional<String> failoverControlIn(Request request) {
        if (request instanceof UpdateConfigRequest update) {
            return Stream.of(ClusterSetting.ELECT_UNCLEAN_MASTER, ClusterSetting.NOTIFY_BROKER_ROLE_CHANGED)
                    .map(ClusterSetting::key)
                    .filter(key -> update.properties().containsKey(key))
                    .findFirst()
                    .map(key -> "change " + key);
        }
        return request instanceof NativeRequest own && changesGroup(own)
                ? Optional.of("change a failover group")
                : Optional.empty();
    }

    private static boolean changesGroup(NativeRequest request) {
        return switch (request.code()) {
            case RequestCode.ADMINISTER_FAILOVER -> true;
            case RequestCode.OPERATE_FAILOVER -> !onlyLists(request);
            default -> false;
        };
    }

    private static boolean onlyLists(NativeRequest request) {
        try {
            FailoverRequest.Kind kind =
                    FailoverRequest.parseFrom(request.body().buffer()).getKind();
            return kind == FailoverRequest.Kind.LIST || kind == FailoverRequest.Kind.LIST_ALL;
        } catch (InvalidProtocolBufferException unreadable) {
            return false;
        }
    }
}
