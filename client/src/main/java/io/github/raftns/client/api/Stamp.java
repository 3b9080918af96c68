package io.github.raftns.client.api;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds the header of a response: the node that answered, its applied log index, its term and its leader. Two answers
 * with the same index come from the same state, whichever nodes gave them.
 *
 * @param index of the last change that the answering node had applied
 * @param term the node was in
 * @param node id of the answering node; empty if the response had no stamp
 * @param leader of that term, if the node knew one
 * @param age how long before the answer the node was last known to be up to date with a leader; zero on the leader,
 *     {@link #NEVER} if it never was
 */
public record Stamp(LogIndex index, Term term, String node, Optional<Member> leader, Duration age) {
    /** Longer than every other age. */
    public static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

    /** Stands for the stamp of a response that has none, such as an early refusal. */
    public static final Stamp NONE = new Stamp(LogIndex.NONE, Term.NONE, "", Optional.empty(), NEVER);

    public Stamp {
        Objects.requireNonNull(index, "index");
        Objects.requireNonNull(term, "term");
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(leader, "leader");
        Objects.requireNonNull(age, "age");
    }

    /** Whether the response had a header; false for {@link #NONE}. */
    public boolean isGiven() {
        return !node.isEmpty();
    }
}
