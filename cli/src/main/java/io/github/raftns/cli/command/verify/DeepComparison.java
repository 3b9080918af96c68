package io.github.raftns.cli.command.verify;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.wire.BucketReply;
import io.github.raftns.rpc.wire.CompareReply;
import io.github.raftns.rpc.wire.RecountReply;
import io.github.raftns.rpc.wire.RowDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the state of all nodes at one comparison entry. Each node recomputes its digest from its stored rows and
 * from the view that serves lookups. Buckets that differ are then compared row by row.
 *
 * @param recounts the recomputed digests of each node, in the order of the nodes
 * @param rows the rows that differ, sorted by key
 * @param problems nodes that could not be recounted, one line each
 */
record DeepComparison(
        long index, Map<ClusterStatus.Present, RecountReply> recounts, List<DifferingRow> rows, List<String> problems) {
    /** A node that lags gets ten seconds to apply the comparison entry. */
    private static final int ATTEMPTS = 50;

    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    /** Identifies one copy of the state: the stored rows or the view of one node. */
    record Holder(ClusterStatus.Present node, Source source) {
        boolean voter() {
            return node.voter();
        }
    }

    enum Source {
        ROWS("rows"),
        VIEW("view");

        private final String text;

        Source(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /**
     * Describes a row that differs between nodes, or between a node's stored rows and its view.
     *
     * @param held the row's digest by holder, empty where there is no such row
     */
    record DifferingRow(String key, Map<Holder, String> held) {
        /** Returns the holders that differ from the majority, sorted by node, with the stored rows before the view. */
        List<Holder> odd() {
            return Majority.odd(held, Holder::voter).stream()
                    .sorted(Comparator.comparing(
                                    (Holder holder) -> holder.node().id(), ClusterStatus.BY_ID)
                            .thenComparing(Holder::source))
                    .toList();
        }
    }

    static DeepComparison run(Nodes nodes, ClusterStatus clusterStatus) throws CliFailure {
        List<String> problems = new ArrayList<>();
        long index = mark(nodes, clusterStatus);
        Map<ClusterStatus.Present, RecountReply> recounts = recount(nodes, clusterStatus, index, problems);
        SortedMap<String, Map<Holder, String>> held = new TreeMap<>();
        for (int bucket : differingBuckets(recounts)) {
            readBucket(nodes, index, bucket, recounts.keySet(), held, problems);
        }
        List<DifferingRow> rows = new ArrayList<>();
        held.forEach((key, values) -> {
            if (!Majority.odd(values, Holder::voter).isEmpty()) {
                rows.add(new DifferingRow(key, values));
            }
        });
        return new DeepComparison(index, recounts, List.copyOf(rows), List.copyOf(problems));
    }

    /** Returns one line for each difference. The line for a row names the node, the index and the key. */
    List<String> findings() {
        List<String> findings = new ArrayList<>();
        Map<ClusterStatus.Present, String> running = new LinkedHashMap<>();
        recounts.forEach((node, recount) -> {
            running.put(node, recount.getRunningDigest());
            if (!recount.getRunningDigest().equals(recount.getRowsDigest())) {
                findings.add(node.name() + " carries another digest at index " + index + " than its rows have: "
                        + recount.getRunningDigest() + " and " + recount.getRowsDigest());
            }
            if (!recount.getViewDigest().equals(recount.getRowsDigest())) {
                findings.add(node.name() + " answers lookups at index " + index + " from a view that is not its rows: "
                        + recount.getViewDigest() + " and " + recount.getRowsDigest());
            }
        });
        Majority.odd(running, ClusterStatus.Present::voter)
                .forEach(node -> findings.add(node.name() + " differs at index " + index + ": digest "
                        + running.get(node)
                        + (Majority.of(running, ClusterStatus.Present::voter).isPresent() ? "" : ", and no majority")));
        for (DifferingRow row : rows) {
            String expected = Majority.of(row.held(), Holder::voter)
                    .map(value -> "the majority has " + (value.isEmpty() ? "no such row" : value))
                    .orElse("no majority");
            for (Holder odd : row.odd()) {
                String value = row.held().get(odd);
                findings.add(odd.node().name() + " differs at index " + index + " in " + row.key() + ", " + odd.source()
                        + ": " + (value.isEmpty() ? "no such row" : value) + "; " + expected);
            }
        }
        return findings;
    }

    private static long mark(Nodes nodes, ClusterStatus clusterStatus) throws CliFailure {
        List<ClusterStatus.Present> order = new ArrayList<>();
        clusterStatus.leader().ifPresent(order::add);
        clusterStatus.present().stream().filter(node -> !order.contains(node)).forEach(order::add);
        List<String> refused = new ArrayList<>();
        List<NodeFailure> failures = new ArrayList<>();
        for (ClusterStatus.Present node : order) {
            Answer<CompareReply> answer = nodes.ask(node.address(), NodeConnection::logComparisonEntry);
            if (answer.given()) {
                return answer.value().getIndex();
            }
            refused.add(node.name() + ": " + answer.problem());
            failures.add(NodeFailure.of(answer));
        }
        throw new CliFailure(
                NodeFailure.kindOf(failures), "no marker could be written to the log: " + String.join("; ", refused));
    }

    private static Map<ClusterStatus.Present, RecountReply> recount(
            Nodes nodes, ClusterStatus clusterStatus, long index, List<String> problems) {
        Map<ClusterStatus.Present, RecountReply> done = new LinkedHashMap<>();
        clusterStatus.present().forEach(node -> done.put(node, null)); // This fixes the map's order.
        List<ClusterStatus.Present> left = new ArrayList<>(clusterStatus.present());
        for (int attempt = 0; attempt < ATTEMPTS && !left.isEmpty(); attempt++) {
            if (attempt > 0) {
                nodes.pause(BETWEEN_ATTEMPTS);
            }
            List<ClusterStatus.Present> asked = List.copyOf(left);
            List<Answer<RecountReply>> answers = nodes.askAll(
                    asked.stream().map(ClusterStatus.Present::address).toList(), node -> node.recount(index));
            for (int i = 0; i < asked.size(); i++) {
                Answer<RecountReply> answer = answers.get(i);
                if (!answer.given()) {
                    problems.add(asked.get(i).name() + " could not be recounted: " + answer.problem());
                    left.remove(asked.get(i));
                } else if (answer.value().getKnown()) {
                    done.put(asked.get(i), answer.value());
                    left.remove(asked.get(i));
                }
            }
        }
        left.forEach(node -> problems.add(node.name() + " has no state of index " + index
                + ": it has not applied it yet, or keeps it no longer"));
        done.values().removeIf(recount -> recount == null);
        return done;
    }

    /** Returns the buckets whose digest is not the same in the rows and the views of all nodes. */
    private static SortedSet<Integer> differingBuckets(Map<ClusterStatus.Present, RecountReply> recounts) {
        SortedMap<Integer, Set<String>> values = new TreeMap<>();
        int holders = 0;
        Map<Integer, Integer> seen = new TreeMap<>();
        for (RecountReply recount : recounts.values()) {
            for (List<String> buckets :
                    List.<List<String>>of(recount.getRowBucketsList(), recount.getViewBucketsList())) {
                holders++;
                for (int i = 0; i < buckets.size(); i++) {
                    values.computeIfAbsent(i, bucket -> new TreeSet<>()).add(buckets.get(i));
                    seen.merge(i, 1, Integer::sum);
                }
            }
        }
        SortedSet<Integer> differing = new TreeSet<>();
        for (Map.Entry<Integer, Set<String>> bucket : values.entrySet()) {
            if (bucket.getValue().size() > 1 || seen.get(bucket.getKey()) < holders) {
                differing.add(bucket.getKey());
            }
        }
        return differing;
    }

    private static void readBucket(
            Nodes nodes,
            long index,
            int bucket,
            Set<ClusterStatus.Present> from,
            SortedMap<String, Map<Holder, String>> held,
            List<String> problems) {
        List<ClusterStatus.Present> asked = List.copyOf(from);
        List<Answer<BucketReply>> answers = nodes.askAll(
                asked.stream().map(ClusterStatus.Present::address).toList(), node -> node.bucket(index, bucket));
        Map<Holder, List<RowDigest>> read = new LinkedHashMap<>();
        for (int i = 0; i < asked.size(); i++) {
            Answer<BucketReply> answer = answers.get(i);
            if (answer.given() && answer.value().getKnown()) {
                read.put(new Holder(asked.get(i), Source.ROWS), answer.value().getRowsList());
                read.put(new Holder(asked.get(i), Source.VIEW), answer.value().getViewRowsList());
            } else {
                problems.add(asked.get(i).name() + " did not name the rows of bucket " + bucket + " at index " + index
                        + ": " + (answer.given() ? "it keeps that state no longer" : answer.problem()));
            }
        }
        // A row's digest selects its bucket, so two versions of a row are usually in different buckets. The digests of
        // a key are therefore collected across all buckets.
        for (Map.Entry<Holder, List<RowDigest>> holder : read.entrySet()) {
            for (RowDigest row : holder.getValue()) {
                held.computeIfAbsent(row.getKey(), key -> new LinkedHashMap<>()).put(holder.getKey(), row.getDigest());
            }
        }
        for (Map<Holder, String> values : held.values()) {
            read.keySet().forEach(holder -> values.putIfAbsent(holder, ""));
        }
    }
}
