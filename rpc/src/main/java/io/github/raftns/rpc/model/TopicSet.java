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
 * <p>A hash of its name puts each topic into one of 128 buckets, and the topics of a bucket are one {@link TopicChunk}.
 * So a change of one topic replaces one chunk, and brokers with nearly the same topics have mostly equal chunks. The
 * operations on two sets compare bytes, and are far cheaper than a pass over {@link #stream}, which decodes each topic.
 */
public final class TopicSet implements Iterable<ReportedTopic> {
    public static final TopicSet EMPTY = new TopicSet(List.of());

    /**
     * The chunks that are not empty, ordered by bucket. A set of one or two topics thus needs no pass over all buckets.
     */
    private final List<TopicChunk> chunks;

    private final int size;

    private TopicSet(List<TopicChunk> chunks) {
        this.chunks = List.copyOf(chunks);
        int topics = 0;
        for (TopicChunk chunk : chunks) {
            topics += chunk.size();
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

    /** @throws IllegalArgumentException when two chunks are of one bucket */
    public static TopicSet ofChunks(Collection<TopicChunk> chunks) {
        List<TopicChunk> byBucket = new ArrayList<>(chunks);
        byBucket.removeIf(TopicChunk::isEmpty);
        byBucket.sort(Comparator.comparingInt(TopicChunk::bucket));
        for (int at = 1; at < byBucket.size(); at++) {
            int bucket = byBucket.get(at).bucket();
            if (bucket == byBucket.get(at - 1).bucket()) {
                throw new IllegalArgumentException("two chunks of topics are of bucket " + bucket);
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
        return chunks.stream().mapToLong(TopicChunk::bytes).sum();
    }

    public TopicChunk chunk(int bucket) {
        int low = 0;
        int high = chunks.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            TopicChunk chunk = chunks.get(middle);
            if (chunk.bucket() == bucket) {
                return chunk;
            } else if (chunk.bucket() < bucket) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return TopicChunk.EMPTY;
    }

    /** Returns the chunks that are not empty, by bucket. */
    public List<TopicChunk> chunks() {
        return chunks;
    }

    /** Returns null if there is no such topic. */
    public ReportedTopic get(TopicName topic) {
        return chunk(TopicChunk.bucketOf(topic)).get(topic);
    }

    public boolean contains(TopicName topic) {
        return get(topic) != null;
    }

    /** Returns the topics in an order that depends only on their names. */
    public Stream<ReportedTopic> stream() {
        return chunks.stream().flatMap(TopicChunk::stream);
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
        return map(chunk -> chunk.differenceFrom(known.chunk(chunk.bucket())));
    }

    /** Returns the known topics with these added, each as {@link ReportedTopic#over} says. */
    public TopicSet over(TopicSet known) {
        if (isEmpty() || known.isEmpty()) {
            return isEmpty() ? known : this;
        }
        List<TopicChunk> all = new ArrayList<>(known.chunks);
        all.removeIf(chunk -> !chunk(chunk.bucket()).isEmpty());
        chunks.forEach(chunk -> all.add(chunk.over(known.chunk(chunk.bucket()))));
        return ofChunks(all);
    }

    /** Returns the topics whose names the other set lacks. */
    public TopicSet missingFrom(TopicSet other) {
        return map(chunk -> chunk.missingFrom(other.chunk(chunk.bucket())));
    }

    public TopicSet without(Collection<TopicName> names) {
        Map<Integer, Set<TopicName>> gone =
                names.stream().collect(Collectors.groupingBy(TopicChunk::bucketOf, Collectors.toSet()));
        return map(chunk -> gone.containsKey(chunk.bucket()) ? chunk.without(gone.get(chunk.bucket())) : chunk);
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
        return map(TopicChunk::pinned);
    }

    public TopicSet withoutPinned() {
        return map(TopicChunk::withoutPinned);
    }

    private TopicSet map(UnaryOperator<TopicChunk> operation) {
        List<TopicChunk> results = new ArrayList<>(chunks);
        results.replaceAll(operation);
        results.removeIf(TopicChunk::isEmpty);
        return new TopicSet(results);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicSet that && chunks.equals(that.chunks);
    }

    @Override
    public int hashCode() {
        return chunks.hashCode();
    }

    @Override
    public String toString() {
        return toList().toString();
    }
}
