package io.github.raftns.namesrv.state.view;

/** Says which addresses of the brokers a reply has. The port that the client has called decides. */
public enum AddressView {
    REGISTERED,
    OUTER
}
