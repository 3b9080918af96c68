package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.rpc.wire.FailoverReply;
import java.util.Optional;

/** Holds what the rules make of a request: its reply, and the change that must be committed before that is sent. */
record RequestResult(FailoverReply reply, Optional<FailoverChange> change) {
    static RequestResult refused(int code, String why) {
        return new RequestResult(
                FailoverReply.newBuilder().setCode(code).setRemark(why).build(), Optional.empty());
    }

    static RequestResult unchanged(GroupFacts facts) {
        return new RequestResult(
                FailoverReply.newBuilder().addGroups(facts.status(facts.row())).build(), Optional.empty());
    }

    /** Changes nothing if the row is already as wanted. */
    static RequestResult changed(GroupFacts facts, FailoverChange change) {
        return new RequestResult(
                FailoverReply.newBuilder()
                        .addGroups(facts.status(change.next()))
                        .build(),
                Optional.of(change).filter(any -> !any.next().equals(facts.row())));
    }

    RequestResult withCode(int code, String remark) {
        return new RequestResult(
                reply.toBuilder().setCode(code).setRemark(remark).build(), change);
    }

    RequestResult namingNoMaster() {
        FailoverReply.Builder without = reply.toBuilder();
        without.getGroupsBuilder(0).clearMasterId().clearMasterAddress();
        return new RequestResult(without.build(), change);
    }
}
