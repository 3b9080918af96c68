package io.github.raftns.rpc.model;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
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
    public static final TopicSet EMPTY = ofChunks(List.of());

    private final TopicChunk[] chunks;
    private final int size;

    private TopicSet(TopicChunk[] chunks) {
        this.chunks = chunks;
        this.size = Arrays.stream(chunks).mapToInt(TopicChunk::size).sum();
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
        TopicChunk[] byBucket = new TopicChunk[TopicChunk.BUCKETS];
        Arrays.fill(byBucket, TopicChunk.EMPTY);
        for (TopicChunk chunk : chunks) {
            if (chunk.isEmpty()) {
                continue;
            }
            if (!byBucket[chunk.bucket()].isEmpty()) {
                throw new IllegalArgumentException("two chunks of topics are of bucket " + chunk.bucket());
            }
            byBucket[chunk.bucket()] = chunk;
        }
        return new TopicSet(byBucket);
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the bytes of all chunks together. */
    public long bytes() {
        return Arrays.stream(chunks).mapToLong(TopicChunk::bytes).sum();
    }

    public TopicChunk chunk(int bucket) {
        return chunks[bucket];
    }

    /** Returns the chunks that are not empty, by bucket. */
    public List<TopicChunk> chunks() {
        return Arrays.stream(chunks).filter(chunk -> !chunk.isEmpty()).toList();
    }

    /** Returns null if there is no such topic. */
    public ReportedTopic get(TopicName topic) {
        return chunks[TopicChunk.bucketOf(topic)].get(topic);
    }

    public boolean contains(TopicName topic) {
        return get(topic) != null;
    }

    /** Returns the topics in an order that depends only on their names. */
    public Stream<ReportedTopic> stream() {
        return Arrays.stream(chunks).flatMap(TopicChunk::stream);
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
        return combine(known, TopicChunk::differenceFrom);
    }

    /** Returns the known topics with these added, each as {@link ReportedTopic#over} says. */
    public TopicSet over(TopicSet known) {
        return combine(known, TopicChunk::over);
    }

    /** Returns the topics whose names the other set lacks. */
    public TopicSet missingFrom(TopicSet other) {
        return combine(other, TopicChunk::missingFrom);
    }

    public TopicSet without(Collection<TopicName> names) {
        TopicChunk[] fewer = chunks.clone();
        names.stream()
                .collect(Collectors.groupingBy(TopicChunk::bucketOf, Collectors.toSet()))
                .forEach((Integer bucket, Set<TopicName> gone) -> fewer[bucket] = chunks[bucket].without(gone));
        return new TopicSet(fewer);
    }

    private TopicSet combine(TopicSet other, BinaryOperator<TopicChunk> operation) {
        TopicChunk[] result = new TopicChunk[chunks.length];
        Arrays.setAll(result, bucket -> operation.apply(chunks[bucket], other.chunks[bucket]));
        return new TopicSet(result);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicSet that && Arrays.equals(chunks, that.chunks);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(chunks);
    }

    @Override
    public String toString() {
        return toList().toString();
    }
}
