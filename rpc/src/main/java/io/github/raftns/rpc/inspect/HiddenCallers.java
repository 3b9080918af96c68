package io.github.raftns.rpc.inspect;

/** Defines what a reply shows in place of callers' addresses, if its reader has not proven that it may see them. */
public final class HiddenCallers {
    /** Stands for the host of a client, and for the requester of an event or a finding. */
    public static final String ADDRESS = "hidden";

    /** Stands for the warnings of a node's status that name callers, keys or lines of the policy. */
    public static final String WARNING =
            "there are refusals or faults of the policy, which only the admin token or an operator's key shows";

    private HiddenCallers() {}
}
