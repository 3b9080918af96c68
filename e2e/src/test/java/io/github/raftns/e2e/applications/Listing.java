package io.github.raftns.e2e.applications;

import io.github.raftns.lab.traffic.RouteText;

/** Says how a route shows a broker's queues. */
enum Listing {
    WRITABLE,
    READ_ONLY,
    ABSENT;

    /** @param route the body of the reply, which is empty if the topic has no route */
    static Listing of(String brokerName, String route) {
        if (route.isEmpty()) {
            return ABSENT;
        }
        return RouteText.parse(route).queues().stream()
                .filter(queues -> queues.broker().value().equals(brokerName))
                .map(queues -> queues.permission().isWritable() ? WRITABLE : READ_ONLY)
                .findFirst()
                .orElse(ABSENT);
    }
}
