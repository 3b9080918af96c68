package io.github.raftns.cli.topics;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Names;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads and writes the topics, groups and offsets of one master or slave, of RocketMQ 4.7 to 5.5. */
final class Broker {
    /** A consumer's report is no JSON, since it has objects as keys. */
    private static final Pattern ORDERLY = Pattern.compile("\"PROP_CONSUMEORDERLY\"\\s*:\\s*\"?true");

    /** Every broker has this topic, and has it writable. */
    static final TopicName SELF_TEST_TOPIC = new TopicName("SELF_TEST_TOPIC");

    final BrokerName name;
    final BrokerAddress address;
    private final BrokerChannel channel;

    /** Names one queue of a subscription. */
    record Queue(Subscription subscription, int id) {
        /** Returns the fields by which a request about an offset names it. */
        Map<String, Object> fields() {
            return new HashMap<>(
                    Map.of("consumerGroup", subscription.group(), "topic", subscription.topic(), "queueId", id));
        }
    }

    /** Describes the connected consumers of a group, and names one of them. */
    record Members(String group, String clientId, boolean isPush, boolean isBroadcasting, Set<String> topics) {
        Stream<Subscription> subscriptions() {
            return topics.stream().map(topic -> new Subscription(topic, group));
        }

        /** A pull consumer that assigns its queues itself names no subscription, and so may read any topic. */
        boolean mayRead(Subscription subscription) {
            return subscription.isOfRetries()
                    || topics.contains(subscription.topic())
                    || subscriptions().allMatch(Subscription::isOfRetries);
        }
    }

    private record TopicPage(
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, TopicSettings.Config> topicConfigTable,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Ignored> topicQueueMappingDetailMap,
            JsonNode dataVersion)
            implements BrokerChannel.Page {
        @Override
        public int size() {
            return topicConfigTable.size();
        }
    }

    /** @param forbiddenTable a number above 0 for each group and topic that it may not read; null before RocketMQ 5 */
    private record GroupPage(
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, GroupSettings> subscriptionGroupTable,
            Map<String, Map<String, Integer>> forbiddenTable,
            JsonNode dataVersion)
            implements BrokerChannel.Page {
        @Override
        public int size() {
            return subscriptionGroupTable.size();
        }
    }

    /** @param offsetTable by {@code topic@group}, and then by queue id */
    private record Offsets(
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Map<Integer, Long>> offsetTable) {}

    /** @param messageRequestModeMap by topic, and then by group */
    private record RequestModes(
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Map<String, JsonNode>> messageRequestModeMap) {}

    private record Readers(
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> groupList) {}

    private record Connections(
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Connection> connectionSet,
            String consumeType,
            String messageModel,
            @JsonSetter(nulls = Nulls.AS_EMPTY) SortedMap<String, Ignored> subscriptionTable) {}

    private record Connection(
            @JsonSetter(nulls = Nulls.AS_EMPTY) String clientId) {}

    /** Stands for an object of which only the key in its table matters. */
    private record Ignored() {}

    static Broker masterOf(BrokerConnector connector, RouteGroup group) {
        return new Broker(connector, group.name(), group.addresses().get(BrokerId.MASTER));
    }

    Broker(BrokerConnector connector, BrokerName name, BrokerAddress address) {
        this.name = name;
        this.address = address;
        this.channel = new BrokerChannel(connector, name, address);
    }

    BrokerSettings settings() {
        return BrokerSettings.parse(text(channel.ask(BrokerRequest.GET_BROKER_CONFIG, "", Map.of())));
    }

    /**
     * Returns whether an application's group has an offset or a subscription in the topic, or the topic has messages.
     * Those in the topic of the broker's name do not count, because {@code mqadmin} tests with it.
     */
    boolean isUsed(TopicName topic) {
        if (!topic.value().equals(name.value()) && store().hasMessages(topic.value())) {
            return true;
        }
        IncomingResponse reply = channel.ask(BrokerRequest.QUERY_TOPIC_CONSUME_BY_WHO, "", Map.of("topic", topic));
        return !channel.json(reply, Readers.class).groupList().stream().allMatch(ConsumerState::isSystemGroup);
    }

    /** Returns its settings. Routes lag, so their address may lead to a former master or to another broker. */
    BrokerSettings requireMaster() {
        BrokerSettings settings = settings();
        if (!settings.get("brokerName").equals(Optional.of(name.value()))
                || settings.get("brokerRole").equals(Optional.of("SLAVE"))) {
            throw new TopicsFailure("the broker at " + address + " is not the master of " + name
                    + "; wait until the routes show the right one");
        }
        return settings;
    }

    MessageStore store() {
        return new MessageStore(channel);
    }

    /** Fails if the process has ended. It also keeps the connection from being closed as idle. */
    void requireAlive() {
        channel.ask(BrokerRequest.GET_MIN_OFFSET, "", Map.of("topic", SELF_TEST_TOPIC, "queueId", 0));
    }

    SortedMap<TopicName, TopicSettings> topics() {
        SortedMap<TopicName, TopicSettings> topics = new TreeMap<>();
        for (TopicPage page : channel.askForPages(BrokerRequest.GET_ALL_TOPIC_CONFIG, "Topic", TopicPage.class)) {
            Set<String> mapped = page.topicQueueMappingDetailMap().keySet();
            page.topicConfigTable().forEach((topic, config) -> {
                if (!topic.isBlank() && topic.length() <= Names.LENGTH_MAX) { // no client can use any other
                    topics.put(new TopicName(topic), TopicSettings.of(config, mapped.contains(topic)));
                }
            });
        }
        return topics;
    }

    boolean has(String topic) {
        return channel.ask(BrokerRequest.GET_TOPIC_STATS_INFO, topic, Map.of("topic", topic))
                .isSuccess();
    }

    /** Each topic needs a request of its own: the one for many stops at an unchanged topic, and reports success. */
    void write(TopicName topic, TopicSettings settings) {
        Map<String, Object> fields = new HashMap<>();
        fields.put("topic", topic);
        fields.put("defaultTopic", "TBW102");
        fields.put("readQueueNums", settings.readQueues());
        fields.put("writeQueueNums", settings.writeQueues());
        fields.put("perm", settings.permission().bits());
        fields.put("topicFilterType", settings.filterType());
        fields.put("topicSysFlag", settings.systemFlags());
        fields.put("order", settings.order());
        if (!settings.attributes().isEmpty()) {
            fields.put(
                    "attributes",
                    asAdditions(settings.attributes()).entrySet().stream()
                            .map(Object::toString)
                            .collect(Collectors.joining(",")));
        }
        channel.ask(BrokerRequest.UPDATE_AND_CREATE_TOPIC, topic.value(), fields);
    }

    void delete(TopicName topic) {
        channel.ask(BrokerRequest.DELETE_TOPIC_IN_BROKER, topic.value(), Map.of("topic", topic));
    }

    ConsumerState consumers() {
        SortedMap<String, GroupSettings> groups = new TreeMap<>();
        Set<Subscription> forbidden = new HashSet<>();
        boolean isVersion5 = false;
        for (GroupPage page :
                channel.askForPages(BrokerRequest.GET_ALL_SUBSCRIPTIONGROUP_CONFIG, "Group", GroupPage.class)) {
            isVersion5 = page.forbiddenTable() != null;
            groups.putAll(page.subscriptionGroupTable());
            if (isVersion5) {
                page.forbiddenTable()
                        .forEach((group, topics) -> topics.keySet().stream()
                                .filter(topic -> topics.get(topic) > 0)
                                .forEach(topic -> forbidden.add(new Subscription(topic, group))));
            }
        }
        groups.keySet().removeIf(ConsumerState::isSystemGroup);
        Map<Subscription, Map<Integer, Long>> offsets = new HashMap<>();
        Set<Subscription> broadcasts = new HashSet<>();
        channel.askForJson(BrokerRequest.GET_ALL_CONSUMER_OFFSET, Offsets.class)
                .offsetTable()
                .forEach((key, queues) -> {
                    String[] parts = key.split("@", -1);
                    if (parts.length == 2) {
                        offsets.put(new Subscription(parts[0], parts[1]), queues);
                    } else if (parts.length == 3 && parts[2].equals("broadcast")) {
                        broadcasts.add(new Subscription(parts[0], parts[1]));
                    }
                });
        // Brokers before 4.9.1 never answer a request that they do not know.
        return new ConsumerState(
                groups, forbidden, offsets, broadcasts, isVersion5 ? Optional.of(requestModes()) : Optional.empty());
    }

    private Map<Subscription, JsonNode> requestModes() {
        Map<Subscription, JsonNode> modes = new HashMap<>();
        channel.askForJson(BrokerRequest.GET_ALL_MESSAGE_REQUEST_MODE, RequestModes.class)
                .messageRequestModeMap()
                .forEach((topic, byGroup) ->
                        byGroup.forEach((group, mode) -> modes.put(new Subscription(topic, group), mode)));
        return modes;
    }

    void writeGroup(String group, GroupSettings settings) {
        Map<String, Object> fields = new TreeMap<>(settings.fields());
        fields.put("attributes", asAdditions(settings.attributes()));
        channel.askWithJson(BrokerRequest.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, group, fields);
    }

    void storeRequestMode(Subscription subscription, JsonNode mode) {
        channel.askWithJson(BrokerRequest.SET_MESSAGE_REQUEST_MODE, subscription.topic(), mode);
    }

    void forbid(Subscription subscription) {
        channel.ask(
                BrokerRequest.UPDATE_AND_GET_GROUP_FORBIDDEN,
                subscription.topic(),
                Map.of("group", subscription.group(), "topic", subscription.topic(), "readable", false));
    }

    /**
     * A broker creates a subscription's table of offsets without a lock, so it can lose one of two first offsets that it
     * gets at once. This therefore stores one offset of each subscription before it sends the others.
     */
    void storeOffsets(Map<Queue, Long> offsets) {
        Set<Subscription> seen = new HashSet<>();
        List<Queue> first = new ArrayList<>();
        List<Queue> others = new ArrayList<>();
        for (Queue queue : offsets.keySet()) {
            (seen.add(queue.subscription()) ? first : others).add(queue);
        }
        storeAtOnce(first, offsets);
        storeAtOnce(others, offsets);
    }

    private void storeAtOnce(List<Queue> queues, Map<Queue, Long> offsets) {
        channel.askAll(
                BrokerRequest.UPDATE_CONSUMER_OFFSET,
                queues,
                queue -> {
                    Map<String, Object> fields = queue.fields();
                    fields.put("commitOffset", offsets.get(queue));
                    return fields;
                },
                (queue, reply) -> {});
    }

    /** Returns those of the queues in which the group has an offset above 0 by now. */
    Set<Queue> withOffsetAboveZero(Collection<Queue> queues) {
        Set<Queue> begun = new HashSet<>();
        channel.askAll(BrokerRequest.QUERY_CONSUMER_OFFSET, queues, Queue::fields, (queue, reply) -> {
            if (reply.isSuccess() && Long.parseLong(reply.extFields().get("offset")) > 0) {
                begun.add(queue);
            }
        });
        return begun;
    }

    /** Returns the consumers of those of the groups that have a connected one. */
    SortedMap<String, Members> membersOf(Collection<String> groups) {
        SortedMap<String, Members> connected = new TreeMap<>();
        channel.askAll(
                BrokerRequest.GET_CONSUMER_CONNECTION_LIST,
                groups,
                group -> Map.of("consumerGroup", group),
                (group, reply) -> {
                    if (!reply.isSuccess()) {
                        return;
                    }
                    Connections members = channel.json(reply, Connections.class);
                    members.connectionSet().stream()
                            .findFirst()
                            .ifPresent(member -> connected.put(
                                    group,
                                    new Members(
                                            group,
                                            member.clientId(),
                                            !"CONSUME_ACTIVELY".equals(members.consumeType()),
                                            "BROADCASTING".equals(members.messageModel()),
                                            members.subscriptionTable().keySet())));
                });
        return connected;
    }

    /** Returns empty if the consumer does not answer. */
    Optional<Boolean> consumesInOrder(Members consumer) {
        return Optional.of(channel.ask(
                        BrokerRequest.GET_CONSUMER_RUNNING_INFO,
                        consumer.group(),
                        Map.of(
                                "consumerGroup",
                                consumer.group(),
                                "clientId",
                                consumer.clientId(),
                                "jstackEnable",
                                false)))
                .filter(IncomingResponse::isSuccess)
                .map(reply -> ORDERLY.matcher(text(reply)).find());
    }

    /** A broker lists attributes by their names, and takes them only with a plus sign. */
    private static Map<String, Object> asAdditions(Map<?, ?> attributes) {
        Map<String, Object> additions = new TreeMap<>();
        attributes.forEach((key, value) -> additions.put("+" + key, value));
        return additions;
    }

    private static String text(IncomingResponse reply) {
        return StandardCharsets.UTF_8.decode(reply.body().buffer()).toString();
    }

    @Override
    public String toString() {
        return channel.toString();
    }
}
