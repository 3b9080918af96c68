package io.github.raftns.namesrv.view;

import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Stores the shards of an immutable hash map, each found by the upper bits of a hash. An edited copy shares all pages,
 * of 64 shards each, that were not written. What a shard is, and holds, is for whoever owns the table to say.
 *
 * <p>A table may be read by any thread; an {@link Edit} belongs to the thread that made it.
 */
final class ShardTable<S> {
    private static final int PAGE_BITS = 6;
    private static final int PAGE = 1 << PAGE_BITS;

    private final Object[][] pages; // full of shards

    private ShardTable(Object[][] pages) {
        this.pages = pages;
    }

    /** One page. */
    static <S> ShardTable<S> of(S empty) {
        Object[] page = new Object[PAGE];
        Arrays.fill(page, empty);
        return new ShardTable<>(new Object[][] {page});
    }

    S shard(int hash) {
        return cast(shard(pages, hash));
    }

    /** In no particular order. */
    void forEach(Consumer<? super S> action) {
        for (Object[] page : pages) {
            for (Object shard : page) {
                action.accept(cast(shard));
            }
        }
    }

    /** Begins a successor; this table stays as it is. */
    Edit<S> edit() {
        return new Edit<>(this);
    }

    private static Object shard(Object[][] pages, int hash) {
        int number = numberOf(hash, pages);
        return pages[number >>> PAGE_BITS][number & (PAGE - 1)];
    }

    private static int numberOf(int hash, Object[][] pages) {
        return hash >>> lowestBit(pages);
    }

    /** The last bit of a hash that counts in the choice of its shard. */
    private static int lowestBit(Object[][] pages) {
        return Integer.numberOfLeadingZeros(pages.length) + 1 - PAGE_BITS;
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // nothing else is put in
    private static <S> S cast(Object shard) {
        return (S) shard;
    }

    /** Gives the part of a shard in whose hashes a bit is as said. */
    @FunctionalInterface
    interface Divider<S> {
        S part(S shard, int bit, int said);
    }

    /** Collects changes and gives the successor; then it is spent. */
    static final class Edit<S> {
        private final ShardTable<S> origin;
        private Object[][] pages;

        private Edit(ShardTable<S> origin) {
            this.origin = origin;
            this.pages = origin.pages;
        }

        S shard(int hash) {
            return cast(ShardTable.shard(pages, hash));
        }

        /** How many shards there are. */
        int size() {
            return pages.length * PAGE;
        }

        /** Pages that the origin does not have are this edit's own. */
        void replace(int hash, S shard) {
            int number = numberOf(hash, pages);
            int page = number >>> PAGE_BITS;
            if (pages == origin.pages) {
                pages = origin.pages.clone();
            }
            if (pages.length == origin.pages.length && pages[page] == origin.pages[page]) {
                pages[page] = pages[page].clone();
            }
            pages[page][number & (PAGE - 1)] = shard;
        }

        /** Twice as many: one bit more of the hashes counts, so each shard becomes two neighbours. */
        void divide(Divider<S> divider) {
            Object[][] wider = new Object[pages.length * 2][PAGE];
            int bit = 1 << lowestBit(wider);
            for (int number = 0; number < size(); number++) {
                S shard = cast(pages[number >>> PAGE_BITS][number & (PAGE - 1)]);
                Object[] page = wider[number >>> (PAGE_BITS - 1)];
                int first = (2 * number) & (PAGE - 1);
                page[first] = divider.part(shard, bit, 0);
                page[first + 1] = divider.part(shard, bit, bit);
            }
            pages = wider;
        }

        /** The successor; the same table when nothing was written. */
        ShardTable<S> freeze() {
            ShardTable<S> result = pages == origin.pages ? origin : new ShardTable<>(pages);
            pages = null;
            return result;
        }
    }
}
