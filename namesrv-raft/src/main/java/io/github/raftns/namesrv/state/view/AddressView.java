package io.github.raftns.namesrv.state.view;

/** Says whether a reply shows the brokers' registered or outer addresses. That depends on the port that was called. */
public enum AddressView {
    REGISTERED,
    OUTER
}
