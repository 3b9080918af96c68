package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Asks all members whether the process that registered as a broker is still connected to one of them. One connection
 * that answers proves it, so a lost connection or a restarted node never makes a broker a new process. A member that
 * does not reply counts as having no such connection. Liveness thread only.
 */
final class FormerProcessQuery {
    private final Consumer<Boolean> next;
    private int awaited;

    private FormerProcessQuery(int members, Consumer<Boolean> next) {
        this.awaited = members;
        this.next = next;
    }

    /**
     * @param ask sends the query to one member
     * @param next receives, once and on {@code owner}, whether the process is still connected
     */
    static void start(
            List<Member> members,
            Function<Member, CompletionStage<Optional<LivenessReply>>> ask,
            Executor owner,
            Consumer<Boolean> next) {
        FormerProcessQuery query = new FormerProcessQuery(members.size(), next);
        for (Member member : members) {
            GuardedCall.make(() -> ask.apply(member), Optional.<LivenessReply>empty(), owner, query::onReply);
        }
    }

    private void onReply(Optional<LivenessReply> reply) {
        if (awaited == 0) {
            return;
        }
        boolean connected = reply.stream()
                .flatMap(given -> given.getObservationsList().stream())
                .anyMatch(LivenessReply.Observation::getAnswers);
        awaited = connected ? 0 : awaited - 1;
        if (awaited == 0) {
            next.accept(connected);
        }
    }
}
