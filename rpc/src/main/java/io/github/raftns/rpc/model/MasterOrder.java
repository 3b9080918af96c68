package io.github.raftns.rpc.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the brokers that have claimed to be the master of one broker name at the same time. A broker takes brokerId 0
 * from any that is listed after it. So if a refused broker gets the id while the first one restarts, the first one gets
 * it back.
 *
 * <p>It is stored as an item of {@link #NAMESPACE}, which the leader writes and an operator can change. The key is the
 * broker name, and the value has the addresses, separated by semicolons.
 */
public record MasterOrder(List<String> addresses) {
    public static final KvNamespace NAMESPACE = new KvNamespace("MASTER_ORDER");
    public static final MasterOrder NONE = new MasterOrder(List.of());

    /** A refused broker may get a new address at each start, so the oldest of those are dropped. */
    private static final int ADDRESSES_MAX = 8;

    public MasterOrder {
        addresses = List.copyOf(addresses);
    }

    public static KvKey keyOf(BrokerName name) {
        return new KvKey(NAMESPACE, name.value());
    }

    public static MasterOrder of(KvValue value) {
        return new MasterOrder(
                Stream.of(value.text().split(";")).map(String::strip).toList());
    }

    public KvValue value() {
        return new KvValue(String.join(";", addresses));
    }

    public boolean has(BrokerAddress address) {
        return addresses.contains(address.value());
    }

    public boolean precedes(BrokerAddress one, BrokerAddress other) {
        return has(one) && addresses.indexOf(one.value()) < addresses.indexOf(other.value());
    }

    /** Returns the order after a broker was refused. It begins anew with a master that it does not list. */
    public MasterOrder afterRefusal(BrokerAddress master, BrokerAddress refused) {
        if (precedes(master, refused)) {
            return this;
        }
        List<String> next = new ArrayList<>(has(master) ? addresses : List.of(master.value()));
        next.add(refused.value());
        if (next.size() > ADDRESSES_MAX) {
            next.remove(next.indexOf(master.value()) == 1 ? 2 : 1);
        }
        return new MasterOrder(next);
    }
}
