package io.github.raftns.cli.command.verify;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.rpc.wire.DigestReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Finds the state digests of all reachable nodes at one log index. Nodes apply at their own pace and keep only the
 * latest digests, so the search starts at the lowest applied index and is repeated if the log moves on meanwhile.
 *
 * @param digests the digest of each node, in the order of the nodes
 */
record CommonDigest(ClusterStatus clusterStatus, long index, Map<ClusterStatus.Present, String> digests) {
    private static final int ATTEMPTS = 10;
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    /** @throws CliFailure if no node answers, one refuses the caller, or the nodes have no digest at a common index */
    static CommonDigest find(Nodes nodes, NsContext ns) throws CliFailure {
        String problem = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (attempt > 0) {
                nodes.pause(BETWEEN_ATTEMPTS);
            }
            ClusterStatus clusterStatus = ClusterStatus.take(nodes, ns.addresses());
            clusterStatus.requireAnswer();
            DigestReplies first =
                    ask(nodes, clusterStatus, applied(clusterStatus).min().orElseThrow());
            if (first.complete()) {
                return first.digests();
            }
            // The lowest applied index may have no digest, because not every entry changes the state. The next try uses
            // the newest index for which the slowest node has a digest.
            Optional<Long> newest = first.newestOfAll();
            if (newest.isPresent() && newest.get() != first.index()) {
                DigestReplies second = ask(nodes, clusterStatus, newest.get());
                if (second.complete()) {
                    return second.digests();
                }
            }
            if (applied(clusterStatus).distinct().count() == 1) {
                return atApplied(clusterStatus);
            }
            problem = first.problem();
        }
        throw new CliFailure("the nodes have no digest at a common index: " + problem);
    }

    private static LongStream applied(ClusterStatus clusterStatus) {
        return clusterStatus.present().stream().mapToLong(node -> node.status().getAppliedIndex());
    }

    /** Takes the digests from the nodes' statuses. All nodes must have the same applied index. */
    private static CommonDigest atApplied(ClusterStatus clusterStatus) {
        Map<ClusterStatus.Present, String> digests = new LinkedHashMap<>();
        clusterStatus.present().forEach(node -> digests.put(node, node.status().getDigest()));
        return new CommonDigest(
                clusterStatus, applied(clusterStatus).findFirst().orElseThrow(), digests);
    }

    private static DigestReplies ask(Nodes nodes, ClusterStatus clusterStatus, long index) throws CliFailure {
        List<Answer<DigestReply>> answers = nodes.askAll(clusterStatus.addresses(), node -> node.digestAt(index));
        List<NodeFailure> refusals = answers.stream()
                .filter(answer -> !answer.given())
                .map(NodeFailure::of)
                .filter(NodeFailure::refused)
                .toList();
        if (!refusals.isEmpty()) {
            throw NodeFailure.ofRead(refusals);
        }
        return new DigestReplies(clusterStatus, index, answers);
    }

    /** @param answers in the order of the nodes */
    private record DigestReplies(ClusterStatus clusterStatus, long index, List<Answer<DigestReply>> answers) {
        boolean complete() {
            return answers.stream()
                    .allMatch(answer -> answer.given() && answer.value().getKnown());
        }

        Optional<Long> newestOfAll() {
            if (!answers.stream().allMatch(Answer::given)) {
                return Optional.empty();
            }
            long newest = answers.stream()
                    .mapToLong(answer -> answer.value().getNewestIndex())
                    .min()
                    .orElseThrow();
            long oldest = answers.stream()
                    .mapToLong(answer -> answer.value().getOldestIndex())
                    .max()
                    .orElseThrow();
            return newest >= oldest && newest > 0 ? Optional.of(newest) : Optional.empty();
        }

        CommonDigest digests() {
            Map<ClusterStatus.Present, String> digests = new LinkedHashMap<>();
            for (int i = 0; i < answers.size(); i++) {
                digests.put(
                        clusterStatus.present().get(i), answers.get(i).value().getDigest());
            }
            return new CommonDigest(clusterStatus, index, digests);
        }

        String problem() {
            List<String> known = new ArrayList<>();
            for (int i = 0; i < answers.size(); i++) {
                Answer<DigestReply> answer = answers.get(i);
                String says = answer.given()
                        ? "keeps digests of " + answer.value().getOldestIndex() + " to "
                                + answer.value().getNewestIndex()
                        : answer.problem();
                known.add(clusterStatus.present().get(i).name() + ": " + says);
            }
            return String.join("; ", known);
        }
    }
}
