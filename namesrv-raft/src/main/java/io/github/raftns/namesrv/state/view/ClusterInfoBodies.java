package io.github.raftns.namesrv.state.view;

/** Holds a reply that lists brokers, such as that to {@code CLUSTER_INFO} (code 106), for each {@link AddressView}. */
record ClusterInfoBodies(LazyBody registered, LazyBody outer) {
    ClusterInfoBodies() {
        this(new LazyBody(), new LazyBody());
    }

    LazyBody of(AddressView addresses) {
        return addresses == AddressView.OUTER ? outer : registered;
    }
}
