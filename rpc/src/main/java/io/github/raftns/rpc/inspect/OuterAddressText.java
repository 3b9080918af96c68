package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.ShellText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Words the warnings and refusals about outer addresses, which both the nodes and {@code ns} give. */
public final class OuterAddressText {
    private OuterAddressText() {}

    public static String missing(OuterAddresses addresses, BrokerName broker, BrokerAddress registered) {
        String clash = addresses
                .takerOf(broker, registered)
                .map(mapping -> ", which clashes with the outer address of " + mapping.broker()
                        + ", so consumers can miss messages")
                .orElse("");
        return broker + " at " + registered + " has no outer address, so outer clients dial the registered one" + clash
                + "; run: " + command("set", broker, registered) + " <HOST:PORT>";
    }

    public static String ignored(String key, String reason) {
        return "the mapping '" + key + "' is ignored, because " + reason + "; to delete it, run: "
                + ShellText.command("ns kv delete " + OuterAddressMapping.NAMESPACE, key);
    }

    /** Says why a wanted mapping is refused beside another, and what to do about a clash in the VIP channel. */
    public static String refusal(OuterAddressMapping wanted, OuterAddressMapping other) {
        return wanted.describeClash(other)
                + (wanted.leadsTo(other.outer())
                        ? "; choose another port"
                        : ", so they would skip messages; choose another port, or if no outer client uses that channel,"
                                + " add --no-vip-channel, which sets " + OuterAddressMapping.WITHOUT_VIP_CHANNEL
                                + "=true");
    }

    /**
     * Names the brokers whose registered address would newly clash with an outer one. Without a mapping, a broker keeps
     * that address at the outer port.
     */
    public static List<String> newlyTaken(
            Collection<BrokerIdentity> brokers, OuterAddresses before, OuterAddresses after) {
        return brokers.stream()
                .flatMap(broker -> after
                        .takerOf(broker.name(), broker.address())
                        .filter(taker -> !Optional.of(taker).equals(before.takerOf(broker.name(), broker.address())))
                        .map(taker -> "outer clients would dial " + broker.address() + " for " + broker.name() + " and "
                                + taker.outer() + " for " + taker.broker()
                                + ", which clash; first give one of them another outer address")
                        .stream())
                .toList();
    }

    /** Returns a command of {@code ns address} that can be pasted into a shell. */
    public static String command(String subcommand, BrokerName broker, BrokerAddress registered) {
        return ShellText.command("ns address " + subcommand, broker.value()) + " "
                + ShellText.quoted(registered.value());
    }
}
