package io.github.raftns.e2e.sidebyside;

import io.github.raftns.lab.rocketmq.RocketmqVersion;

/**
 * Describes a difference between two replies that {@link ToleratedDifferences} does not explain.
 *
 * @param step in the sequence, from 0
 * @param replies as they came
 * @param rest what the list left of them
 */
record Difference(int step, Ask ask, RocketmqVersion stock, Pair replies, Pair rest) {
    @Override
    public String toString() {
        String text = "step " + step + ": " + ask + "\n  stock " + stock.number() + ": " + replies.stock()
                + "\n  raftns:      " + replies.ours();
        return rest.equals(replies)
                ? text
                : text + "\n  after the tolerated differences\n  stock " + stock.number() + ": " + rest.stock()
                        + "\n  raftns:      " + rest.ours();
    }
}
