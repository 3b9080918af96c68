package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.model.ShellText;

/** Words what the controller port, {@code ns} and the console say about a held failover group. */
public final class HeldGroupText {
    private HeldGroupText() {}

    public static String why(String brokerName, String reason) {
        return brokerName + " is held and gets no election, because " + reason + ".";
    }

    public static String advice(String brokerName) {
        return "If that lasts, make sure that no newer master is down, because its messages would be lost, and run: "
                + ShellText.command("ns failover adopt", brokerName);
    }
}
