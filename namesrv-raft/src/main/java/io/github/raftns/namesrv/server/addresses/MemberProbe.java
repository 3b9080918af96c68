package io.github.raftns.namesrv.server.addresses;

import io.github.raftns.namesrv.state.cluster.Member;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Asks a member for its status. Any thread; never blocks. */
@FunctionalInterface
public interface MemberProbe {
    /**
     * Sends one status request.
     *
     * @param timeout for connecting and answering together
     * @return empty if the member cannot be reached or does not reply in time. Never completes exceptionally
     */
    CompletionStage<Optional<MemberStatus>> ask(Member member, Duration timeout);
}
