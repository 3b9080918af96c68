package io.github.raftns.namesrv.server.addresses;

import io.github.raftns.namesrv.state.cluster.Member;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Asks a member for its status. Any thread; never blocks. */
@FunctionalInterface
public interface MemberProbe {
    /**
     * Asks once.
     *
     * @param timeout for connecting and answering together
     * @return empty when it could not be asked or said nothing in time. Never completes exceptionally
     */
    CompletionStage<Optional<MemberStatus>> ask(Member member, Duration timeout);
}
