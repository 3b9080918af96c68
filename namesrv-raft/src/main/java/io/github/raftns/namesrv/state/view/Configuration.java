package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Holds the replicated configuration: the key-value items by namespace, the cluster settings and the membership.
 * Immutable; a {@link ConfigurationEdit} gives its successor.
 */
public final class Configuration {
    public static final String MEMBER_GROUP_TOPIC_PREFIX = "rmq_sys_SYNC_BROKER_MEMBER_";

    static final Configuration EMPTY = new Configuration(
            TreePMap.empty(), OuterAddresses.NONE, UnorderedTopics.NONE, ClusterSettings.DEFAULT, Membership.NONE, 0);

    private final PSortedMap<KvNamespace, KvItems> namespaces;
    private final OuterAddresses outerAddresses;
    private final UnorderedTopics unorderedTopics;
    private final ClusterSettings settings;
    private final Membership membership;
    private final long weightBytes;

    private Configuration(
            PSortedMap<KvNamespace, KvItems> namespaces,
            OuterAddresses outerAddresses,
            UnorderedTopics unorderedTopics,
            ClusterSettings settings,
            Membership membership,
            long weightBytes) {
        this.namespaces = namespaces;
        this.outerAddresses = outerAddresses;
        this.unorderedTopics = unorderedTopics;
        this.settings = settings;
        this.membership = membership;
        this.weightBytes = weightBytes;
    }

    /** Null when there is no such item. */
    public KvValue value(KvKey item) {
        SortedMap<String, KvValue> items = items(item.namespace());
        return items == null ? null : items.get(item.key());
    }

    /** Sorted, unmodifiable; null when the namespace never had an item. */
    public SortedMap<String, KvValue> items(KvNamespace namespace) {
        KvItems items = namespaces.get(namespace);
        return items == null ? null : items.byKey();
    }

    PSortedMap<String, KvValue> itemsToChange(KvNamespace namespace) {
        KvItems items = namespaces.get(namespace);
        return items == null ? TreePMap.empty() : items.byKey();
    }

    /** The body that lists the items, encoded once after a change; null when the namespace never had an item. */
    public EncodedBody itemsBody(KvNamespace namespace) {
        KvItems items = namespaces.get(namespace);
        return items == null ? null : items.body();
    }

    /** Returns all namespaces that ever had an item, sorted and unmodifiable. */
    public SortedSet<KvNamespace> namespaces() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(namespaces.keySet()));
    }

    public ClusterSettings settings() {
        return settings;
    }

    public Membership membership() {
        return membership;
    }

    /** Returns what replaces the registered addresses. It is the same instance until a mapping changes. */
    public OuterAddresses addresses(AddressView addresses) {
        return addresses == AddressView.OUTER ? outerAddresses : OuterAddresses.NONE;
    }

    public UnorderedTopics unorderedTopics() {
        return unorderedTopics;
    }

    public MasterOrder masterOrder(BrokerName name) {
        KvValue stored = value(MasterOrder.keyOf(name));
        return stored == null ? MasterOrder.NONE : MasterOrder.of(stored);
    }

    RouteOptions routeOptions(TopicName topic) {
        SortedMap<String, KvValue> items = items(KvNamespace.ORDER_TOPIC_CONFIG);
        KvValue order = items == null ? null : items.get(topic.value());
        return new RouteOptions(
                settings.isOn(ClusterSetting.ORDER_MESSAGE_ENABLE) ? order : null,
                order != null,
                unorderedTopics.includes(topic),
                settings.isOn(ClusterSetting.SUPPORT_ACTING_MASTER) && !isMemberGroupTopic(topic),
                settings.isOn(ClusterSetting.STOCK_QUEUE_ORDER));
    }

    /** Returns whether brokers look this topic up to find their own group. They must see its real ids, as in stock. */
    public static boolean isMemberGroupTopic(TopicName topic) {
        return topic.value().startsWith(MEMBER_GROUP_TOPIC_PREFIX);
    }

    /** Returns true only if every topic has the same {@link #routeOptions} in the other configuration. */
    boolean sameRouteOptions(Configuration other) {
        return settings.equals(other.settings)
                && outerAddresses == other.outerAddresses
                && unorderedTopics == other.unorderedTopics
                && namespaces.get(KvNamespace.ORDER_TOPIC_CONFIG)
                        == other.namespaces.get(KvNamespace.ORDER_TOPIC_CONFIG);
    }

    /** Returns the {@link RowWeight} of all items and namespaces. */
    long weightBytes() {
        return weightBytes;
    }

    /**
     * Returns a copy with other items, settings and members.
     *
     * @param changed all items of the namespaces that change
     * @param changedMappings the keys of the outer addresses that were put or removed
     */
    Configuration with(
            Map<KvNamespace, PSortedMap<String, KvValue>> changed,
            Set<String> changedMappings,
            ClusterSettings switches,
            Membership members,
            long weightChange) {
        PSortedMap<KvNamespace, KvItems> more = namespaces;
        for (Map.Entry<KvNamespace, PSortedMap<String, KvValue>> items : changed.entrySet()) {
            more = more.plus(items.getKey(), new KvItems(items.getValue()));
        }
        OuterAddresses outer = outerAddresses;
        if (hasVipChannel(switches) != hasVipChannel(settings)) {
            outer = new OuterAddresses(texts(more.get(OuterAddressMapping.NAMESPACE)), hasVipChannel(switches));
        } else if (!changedMappings.isEmpty()) {
            outer = withChanges(changed.get(OuterAddressMapping.NAMESPACE), changedMappings);
        }
        UnorderedTopics unordered = changed.containsKey(UnorderedTopics.NAMESPACE)
                ? new UnorderedTopics(changed.get(UnorderedTopics.NAMESPACE).keySet())
                : unorderedTopics;
        return new Configuration(more, outer, unordered, switches, members, weightBytes + weightChange);
    }

    private OuterAddresses withChanges(Map<String, KvValue> items, Set<String> changedKeys) {
        Map<String, String> put = changedKeys.stream()
                .filter(items::containsKey)
                .collect(Collectors.toMap(key -> key, key -> items.get(key).text()));
        return outerAddresses.with(put, changedKeys);
    }

    /** Returns the keys of the outer addresses that are served only because no outer client uses the VIP channel. */
    public List<String> mappingsTwoPortsApart() {
        return new OuterAddresses(texts(namespaces.get(OuterAddressMapping.NAMESPACE)), true)
                .ignored().keySet().stream()
                        .filter(key -> !outerAddresses.ignored().containsKey(key))
                        .toList();
    }

    private static boolean hasVipChannel(ClusterSettings settings) {
        return !settings.isOn(ClusterSetting.OUTER_WITHOUT_VIP_CHANNEL);
    }

    /** @param items null if the namespace never had one */
    private static Map<String, String> texts(KvItems items) {
        return items == null
                ? Map.of()
                : items.byKey().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, item -> item.getValue().text()));
    }

    void forEachRow(Consumer<RouteChange> sink) {
        for (Map.Entry<KvNamespace, KvItems> entry : namespaces.entrySet()) {
            sink.accept(new RouteChange.NamespacePut(entry.getKey()));
            entry.getValue()
                    .byKey()
                    .forEach((key, value) -> sink.accept(new RouteChange.KvPut(new KvKey(entry.getKey(), key), value)));
        }
        settings.explicit().forEach((setting, on) -> sink.accept(new RouteChange.SettingPut(setting, on)));
        if (!membership.equals(Membership.NONE)) {
            sink.accept(new RouteChange.MembershipPut(membership));
        }
    }

    /**
     * Holds the key-value items of one namespace and the reply body that lists them, which is encoded on first use. Any
     * thread.
     */
    private static final class KvItems {
        private final PSortedMap<String, KvValue> byKey;
        private final LazyBody body = new LazyBody();

        KvItems(PSortedMap<String, KvValue> byKey) {
            this.byKey = byKey;
        }

        PSortedMap<String, KvValue> byKey() {
            return byKey;
        }

        EncodedBody body() {
            return body.get(() -> KvTableBody.encode(byKey));
        }
    }
}
