package io.github.raftns.rpc.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds topics with distinct names as one immutable value, in about 14 bytes a topic besides its name.
 *
 * <p>A hash of its name puts each topic into one of 128 buckets, and the topics of a bucket are one {@link
 * PackedBucket}. So a change of one topic replaces one packed bucket, and brokers with nearly the same topics have
 * mostly equal packed buckets. The operations on two sets compare bytes, and are far cheaper than a pass over {@link
 * #stream}, which decodes each topic.
 */
public final class TopicSet implements Iterable<ReportedTopic> {
    public static final TopicSet EMPTY = new TopicSet(List.of());

    /**
     * The packed buckets that are not empty, ordered by bucket. A set of one or two topics thus needs no pass over all
     * buckets.
     */
    private final List<PackedBucket> packedBuckets;

    private final int size;

    private TopicSet(List<PackedBucket> packedBuckets) {
        this.packedBuckets = List.copyOf(packedBuckets);
        int topics = 0;
        for (PackedBucket packed : packedBuckets) {
            topics += packed.size();
        }
        this.size = topics;
    }

    public static TopicSet of(ReportedTopic topic) {
        return of(List.of(topic));
    }

    /** @throws IllegalArgumentException when a name occurs twice */
    public static TopicSet of(Collection<ReportedTopic> topics) {
        TopicSetBuilder builder = new TopicSetBuilder();
        topics.forEach(builder::add);
        TopicSet set = builder.build();
        if (set.size() < topics.size()) {
            TopicName repeated = topics.stream().collect(Collectors.groupingBy(ReportedTopic::name)).values().stream()
                    .filter(same -> same.size() > 1)
                    .findFirst()
                    .orElseThrow()
                    .get(0)
                    .name();
            throw new IllegalArgumentException("topic " + repeated + " occurs twice in one table");
        }
        return set;
    }

    /** @throws IllegalArgumentException when two packed buckets are of one bucket */
    public static TopicSet ofPacked(Collection<PackedBucket> packedBuckets) {
        List<PackedBucket> byBucket = new ArrayList<>(packedBuckets);
        byBucket.removeIf(PackedBucket::isEmpty);
        byBucket.sort(Comparator.comparingInt(PackedBucket::bucket));
        for (int at = 1; at < byBucket.size(); at++) {
            int bucket = byBucket.get(at).bucket();
            if (bucket == byBucket.get(at - 1).bucket()) {
                throw new IllegalArgumentException("two packed buckets of topics are of bucket " + bucket);
            }
        }
        return new TopicSet(byBucket);
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the size of all packed buckets together, in bytes. */
    public long bytes() {
        return packedBuckets.stream().mapToLong(PackedBucket::bytes).sum();
    }

    public PackedBucket packed(int bucket) {
        int low = 0;
        int high = packedBuckets.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            PackedBucket packed = packedBuckets.get(middle);
            if (packed.bucket() == bucket) {
                return packed;
            } else if (packed.bucket() < bucket) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return PackedBucket.EMPTY;
    }

    /** Returns the packed buckets that are not empty, by bucket. */
    public List<PackedBucket> packedBuckets() {
        return packedBuckets;
    }

    /** Returns null if there is no such topic. */
    public ReportedTopic get(TopicName topic) {
        return packed(PackedBucket.bucketOf(topic)).get(topic);
    }

    public boolean contains(TopicName topic) {
        return get(topic) != null;
    }

    /** Returns the topics in an order that depends only on their names. */
    public Stream<ReportedTopic> stream() {
        return packedBuckets.stream().flatMap(PackedBucket::stream);
    }

    /** Returns the topics in the order of {@link #stream}. */
    @Override
    public Iterator<ReportedTopic> iterator() {
        return stream().iterator();
    }

    /** Returns the topics sorted by name. */
    public List<ReportedTopic> toList() {
        return stream().sorted(Comparator.comparing(ReportedTopic::name)).toList();
    }

    /** Returns the names, sorted. */
    public List<TopicName> names() {
        return stream().map(ReportedTopic::name).sorted().toList();
    }

    /** Returns the topics that would change the known ones: those that are new, or have other values. */
    public TopicSet differenceFrom(TopicSet known) {
        return map(packed -> packed.differenceFrom(known.packed(packed.bucket())));
    }

    /** Returns the known topics with these added, each as {@link ReportedTopic#over} says. */
    public TopicSet over(TopicSet known) {
        if (isEmpty() || known.isEmpty()) {
            return isEmpty() ? known : this;
        }
        List<PackedBucket> all = new ArrayList<>(known.packedBuckets);
        all.removeIf(packed -> !packed(packed.bucket()).isEmpty());
        packedBuckets.forEach(packed -> all.add(packed.over(known.packed(packed.bucket()))));
        return ofPacked(all);
    }

    /** Returns the topics whose names the other set lacks. */
    public TopicSet missingFrom(TopicSet other) {
        return map(packed -> packed.missingFrom(other.packed(packed.bucket())));
    }

    public TopicSet without(Collection<TopicName> names) {
        Map<Integer, Set<TopicName>> gone =
                names.stream().collect(Collectors.groupingBy(PackedBucket::bucketOf, Collectors.toSet()));
        return map(packed -> gone.containsKey(packed.bucket()) ? packed.without(gone.get(packed.bucket())) : packed);
    }

    /** Returns the topics whose names the other set has too. */
    public TopicSet within(TopicSet other) {
        return missingFrom(missingFrom(other));
    }

    /**
     * Returns these topics pinned, which means that an operator has put them. The pin is one of a topic's values, so a
     * broker's report of the topic is a {@linkplain #differenceFrom difference} and clears it.
     */
    public TopicSet pinned() {
        return map(PackedBucket::pinned);
    }

    public TopicSet withoutPinned() {
        return map(PackedBucket::withoutPinned);
    }

    private TopicSet map(UnaryOperator<PackedBucket> operation) {
        List<PackedBucket> results = new ArrayList<>(packedBuckets);
        results.replaceAll(operation);
        results.removeIf(PackedBucket::isEmpty);
        return new TopicSet(results);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicSet that && packedBuckets.equals(that.packedBuckets);
    }

    @Override
    public int hashCode() {
        return packedBuckets.hashCode();
    }

    @Override
    public String toString() {
        return toList().toString();
    }
}
