package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Answers the {@link PeerCalls} of other nodes. Any thread; never blocks. */
public interface PeerCallHandler {
    /** Returns empty while this node has not inspected its data directory yet. */
    Optional<HelloReply> hello(Hello hello);

    /** Carries out a command that another node has accepted, without passing it on again. */
    CompletionStage<AdminReply> administerHere(AdminRequest request);
}
