package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.TopicName;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Sorts the names of all topics for a {@link TopicIndex} and its successors. It keeps the last result while there is
 * memory for it, and then walks only the buckets that have changed since. Thread-safe.
 */
final class SortedTopics {
    /** @param contents the {@link TopicBucket#contents} that the names are from */
    private record Bucket(Object contents, List<TopicName> names) {}

    private record Result(List<Bucket> buckets, List<TopicName> sorted) {}

    private static final Result NONE =
            new Result(Collections.nCopies(PackedBucket.BUCKETS, new Bucket(null, List.of())), List.of());

    private SoftReference<Result> last = new SoftReference<>(NONE); // guarded by this

    /** Returns an unmodifiable list. */
    @SuppressWarnings("ReferenceEquality") // a changed bucket has new contents
    synchronized List<TopicName> of(TopicBucket[] buckets) {
        Result before = Objects.requireNonNullElse(last.get(), NONE);
        List<Bucket> known = new ArrayList<>(before.buckets());
        List<TopicName> changed = new ArrayList<>();
        for (int at = 0; at < buckets.length; at++) {
            if (buckets[at].contents() != known.get(at).contents()) {
                known.set(at, walk(buckets[at], known.get(at).names(), changed));
            }
        }
        Collections.sort(changed);
        List<TopicName> sorted = changed.isEmpty() ? before.sorted() : toggled(before.sorted(), changed);
        last = new SoftReference<>(new Result(known, sorted));
        return sorted;
    }

    /** Adds the names that the bucket has gained or lost to {@code changed}. */
    private static Bucket walk(TopicBucket bucket, List<TopicName> former, List<TopicName> changed) {
        Map<TopicName, TopicName> lost = HashMap.newHashMap(former.size());
        former.forEach(name -> lost.put(name, name));
        List<TopicName> names = new ArrayList<>();
        bucket.forEachName(any -> true, name -> {
            TopicName kept = lost.remove(name); // the sorted list has that instance
            names.add(kept == null ? name : kept);
            if (kept == null) {
                changed.add(name);
            }
        });
        changed.addAll(lost.keySet());
        return new Bucket(bucket.contents(), names);
    }

    /** Returns the names that only one of two sorted lists has. */
    private static List<TopicName> toggled(List<TopicName> many, List<TopicName> few) {
        List<TopicName> all = new ArrayList<>(many.size() + few.size());
        int taken = 0;
        for (TopicName name : few) {
            int place = Collections.binarySearch(many, name);
            all.addAll(many.subList(taken, place < 0 ? -place - 1 : place));
            if (place < 0) {
                all.add(name);
            }
            taken = place < 0 ? -place - 1 : place + 1;
        }
        all.addAll(many.subList(taken, many.size()));
        return Collections.unmodifiableList(all);
    }
}
