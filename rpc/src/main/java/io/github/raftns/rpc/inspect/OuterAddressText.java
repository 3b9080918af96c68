package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.ShellText;

/** Words the warnings about outer addresses, which both the nodes and {@code ns} give. */
public final class OuterAddressText {
    private OuterAddressText() {}

    public static String missing(OuterAddresses addresses, BrokerName broker, BrokerAddress registered) {
        String clash = addresses
                .takerOf(broker, registered)
                .map(mapping -> ", which clashes with the outer address of " + mapping.broker()
                        + ", so consumers can miss messages")
                .orElse("");
        return broker + " at " + registered + " has no outer address, so outer clients dial the registered one" + clash
                + "; run: " + command("set", broker, registered) + " HOST:PORT";
    }

    public static String ignored(String key, String reason) {
        return "the mapping '" + key + "' is ignored, because " + reason + "; to delete it, run: "
                + ShellText.command("ns kv delete " + OuterAddressMapping.NAMESPACE, key);
    }

    /** Returns a command of {@code ns address} that can be pasted into a shell. */
    public static String command(String subcommand, BrokerName broker, BrokerAddress registered) {
        return ShellText.command("ns address " + subcommand, broker.value()) + " "
                + ShellText.quoted(registered.value());
    }
}
