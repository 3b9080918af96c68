package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ShellText;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Holds what both the nodes and {@code ns} know of {@code ns topics spread}. */
public final class TopicSpread {
    /**
     * Marks a copied topic in its {@code topicSysFlag} until it is made writable. RocketMQ uses only two low bits.
     * After a failover the copy may have messages, and only this flag tells it from a topic that an operator made
     * read-only.
     */
    public static final int UNFINISHED_FLAG = 1 << 30;

    private TopicSpread() {}

    public static boolean isUnfinished(Permission permission, int systemFlags) {
        return !permission.isWritable() && (systemFlags & UNFINISHED_FLAG) != 0;
    }

    /** Returns the command that prints the plan, quoted for a shell. */
    public static String command(BrokerName source, BrokerName target) {
        return command(source, List.of(target));
    }

    public static String command(BrokerName source, Collection<BrokerName> targets) {
        return "ns topics spread" + option("from", source.value())
                + targets.stream().map(target -> option("to", target.value())).collect(Collectors.joining());
    }

    /** Returns a long option of {@code ns} with its value, with a blank before it. */
    public static String option(String name, String value) {
        return " --" + name + (value.startsWith("-") || value.startsWith("@") ? "=" : " ") + ShellText.quoted(value);
    }
}
