package io.github.raftns.e2e.sidebyside;

import io.github.raftns.lab.rocketmq.RocketmqVersion;
import java.util.Set;

/**
 * Describes one way in which a reply of raftns may differ from stock's.
 *
 * @param id as in {@code docs/design/compatibility.md}
 * @param stock the releases from which we differ so
 * @param reason as in {@code docs/design/compatibility.md}
 * @param reconciler takes just this difference out of the replies, and leaves them alone where it does not apply
 */
record ToleratedDifference(String id, Set<RocketmqVersion> stock, String reason, Reconciler reconciler) {
    @FunctionalInterface
    interface Reconciler {
        Pair reconcile(Exchange exchange, Pair replies);
    }

    Pair reconcile(Exchange exchange, Pair replies) {
        return stock.contains(exchange.stock()) ? reconciler.reconcile(exchange, replies) : replies;
    }

    /** Its name as one that occurs in the replies of a release. */
    String from(RocketmqVersion release) {
        return id + " from " + release.number();
    }
}
