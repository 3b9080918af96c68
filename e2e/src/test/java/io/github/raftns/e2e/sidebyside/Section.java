package io.github.raftns.e2e.sidebyside;

import java.util.List;

/**
 * Holds a part of the corpus that starts from empty route tables.
 *
 * @param asks compared one by one
 * @param after clears the route tables again; not compared
 * @param damages whether stock holds afterwards what no request can clear away
 */
record Section(String name, List<Ask> asks, List<Ask> after, boolean damages) {
    Section {
        asks = List.copyOf(asks);
        after = List.copyOf(after);
    }

    @Override
    public String toString() {
        return name;
    }
}
