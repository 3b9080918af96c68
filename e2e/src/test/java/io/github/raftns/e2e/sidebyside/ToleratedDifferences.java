package io.github.raftns.e2e.sidebyside;

import io.github.raftns.e2e.sidebyside.ToleratedDifference.Reconciler;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lists every way in which raftns may reply differently from stock. {@code docs/design/compatibility.md} repeats each
 * with its reason.
 */
final class ToleratedDifferences {
    private static final Set<RocketmqVersion> OLD = Set.of(RocketmqVersion.V4_9_7);
    private static final Set<RocketmqVersion> NEW = Set.of(RocketmqVersion.V5_5_0);
    private static final Set<Integer> READS = Set.of(
            Codes.ROUTE,
            Codes.CLUSTER_INFO,
            Codes.ALL_TOPICS,
            Codes.CLUSTER_TOPICS,
            Codes.SYSTEM_TOPICS,
            Codes.UNIT_TOPICS,
            Codes.UNIT_SUBSCRIBED,
            Codes.UNIT_SUBSCRIBED_NOT_UNIT);
    /**
     * Settings that tell where a server is, the one whose default is the machine's (a loop for each processor), and the
     * one that only stock lets the corpus change.
     */
    private static final Set<String> OWN = Set.of(
            "listenPort",
            "bindAddress",
            "rocketmqHome",
            "kvConfigPath",
            "configStorePath",
            "serverSelectorThreads",
            "productEnvName");

    private static final Pattern SWITCH = Pattern.compile(
            "(orderMessageEnable|returnOrderTopicConfigToBroker|supportActingMaster"
                    + "|enableAllTopicList|enableTopicList|notifyMinBrokerIdChanged|deleteTopicWithBrokerRegistration)=(true|false)");

    private static final Set<RocketmqVersion> BOTH = Set.of(RocketmqVersion.values());

    private static final int WRITE = 2;
    private static final String MAPPINGS = "topicQueueMappingByBroker";

    /** Names the reply that may show more than the other. */
    private enum Side {
        STOCK,
        OURS
    }

    static final List<ToleratedDifference> ALL = all();

    private ToleratedDifferences() {}

    private static List<ToleratedDifference> all() {
        List<ToleratedDifference> all = new ArrayList<>();
        forms(all);
        errors(all);
        bodies(all);
        tables(all);
        return List.copyOf(all);
    }

    private static void forms(List<ToleratedDifference> all) {
        all.add(new ToleratedDifference(
                "reply-in-the-form-of-the-request",
                BOTH,
                "A reply uses the header format of its request, which is safest. Stock 5.x uses its own "
                        + "format, and 4.9 does so for errors. Clients read both.",
                (exchange, replies) -> replies.stock().kind() == Answer.Kind.REPLY
                                && replies.ours().kind() == Answer.Kind.REPLY
                                && replies.stock().form() != replies.ours().form()
                                && replies.ours().form() == exchange.ask().form()
                        ? new Pair(replies.stock().inBinary(), replies.ours().inBinary())
                        : replies));
        all.add(new ToleratedDifference(
                "codes-of-5-are-answered",
                OLD,
                "REGISTER_TOPIC_IN_NAMESRV, GET_BROKER_MEMBER_GROUP and BROKER_HEARTBEAT are served, as "
                        + "5.x brokers need them. Stock 4.9 stays silent.",
                settling((exchange, replies) -> replies.stock().kind() == Answer.Kind.SILENCE
                        && Codes.STOCK.contains(exchange.ask().code())
                        && replies.ours().kind() == Answer.Kind.REPLY)));
        all.add(new ToleratedDifference(
                "unknown-codes-are-answered",
                OLD,
                "An unknown request gets code 3, as in 5.x. Stock 4.9 stays silent until the client times" + " out.",
                settling((exchange, replies) -> replies.stock().kind() == Answer.Kind.SILENCE
                        && !Codes.STOCK.contains(exchange.ask().code())
                        && replies.ours().code() == 3)));
    }

    private static void errors(List<ToleratedDifference> all) {
        all.add(new ToleratedDifference(
                "faq-link",
                OLD,
                "The remark of TOPIC_NOT_EXIST links to the FAQ page of 5.x, because the page of 4.9 has " + "moved.",
                (exchange, replies) ->
                        replies.stock().code() == 17 && replies.ours().code() == 17
                                ? new Pair(
                                        replies.stock()
                                                .withRemark(replies.stock()
                                                        .remark()
                                                        .replace(
                                                                "http://rocketmq.apache.org/docs/faq/",
                                                                "https://rocketmq.apache.org/docs/bestPractice/06FAQ")),
                                        replies.ours())
                                : replies));
        all.add(new ToleratedDifference(
                "required-fields",
                BOTH,
                "A missing required field gets code 1 with its name. Stock goes on with null, often "
                        + "reports success and corrupts its route tables.",
                settling((exchange, replies) -> refused(replies, "is missing"))));
        all.add(new ToleratedDifference(
                "readable-numbers",
                BOTH,
                "An unreadable number gets code 1 with the field's name. Stock logs it and treats it as " + "absent.",
                settling((exchange, replies) -> refused(replies, "expected a decimal number")
                        && replies.ours().remark().contains(" is '"))));
        all.add(new ToleratedDifference(
                "bounded-names",
                BOTH,
                "Blank names and names over 512 characters are refused, to keep the route table bounded. Such a topic in a "
                        + "broker's table gets no route, and the other topics are routed.",
                ToleratedDifferences::withoutInvalidNames));
        all.add(new ToleratedDifference(
                "lookups-of-invalid-names",
                BOTH,
                "A lookup of a missing, blank or overlong topic gets TOPIC_NOT_EXIST as in stock, but the"
                        + " remark says what is wrong.",
                (exchange, replies) -> exchange.ask().code() == Codes.ROUTE
                                && replies.stock().code() == 17
                                && replies.ours().code() == 17
                                && impossible(exchange.ask().field("topic"))
                        ? new Pair(replies.stock().withRemark(replies.ours().remark()), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "text-of-failures",
                BOTH,
                "The remark of a failure says what could not be read. Stock sends an exception with a "
                        + "stack frame.",
                (exchange, replies) -> replies.stock().code() == 1
                                && replies.ours().code() == 1
                                && replies.stock().remark() != null
                                && replies.stock().remark().contains("Exception")
                        ? new Pair(replies.stock().withRemark(replies.ours().remark()), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "members-without-a-remark",
                NEW,
                "GET_BROKER_MEMBER_GROUP succeeds without stock's leftover remark 'not set any response " + "code'.",
                (exchange, replies) -> exchange.ask().code() == Codes.MEMBER_GROUP
                                && "not set any response code"
                                        .equals(replies.stock().remark())
                        ? new Pair(replies.stock().withRemark(null), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "query-without-a-version",
                OLD,
                "QUERY_DATA_VERSION without a body is answered 'changed', as in 5.x, so that the broker "
                        + "registers. Stock 4.9 fails.",
                settling((exchange, replies) -> exchange.ask().code() == Codes.QUERY_VERSION
                        && exchange.ask().body().isEmpty()
                        && replies.stock().code() == 1
                        && replies.ours().isSuccess())));
        all.add(new ToleratedDifference(
                "locked-configuration",
                BOTH,
                "UPDATE_NAMESRV_CONFIG changes only cluster settings. Stock refuses only paths, in 4.9 "
                        + "with another text, and ignores unknown keys and bad values.",
                settling((exchange, replies) -> exchange.ask().code() == Codes.UPDATE_CONFIG
                        && !onlySwitches(exchange.ask())
                        && (replies.ours().code() == 16 || replies.ours().code() == 1))));
        all.add(new ToleratedDifference(
                "shown-configuration",
                BOTH,
                "GET_NAMESRV_CONFIG shows this server's own keys, paths, addresses and number of event " + "loops.",
                (exchange, replies) -> exchange.ask().code() == Codes.READ_CONFIG
                                && replies.stock().isSuccess()
                                && replies.ours().isSuccess()
                        ? sharedSettings(replies)
                        : replies));
        all.add(new ToleratedDifference(
                "topic-of-an-unknown-broker",
                NEW,
                "REGISTER_TOPIC_IN_NAMESRV for an unknown broker name gets an error. Stock reports "
                        + "success and does nothing.",
                settling((exchange, replies) ->
                        exchange.ask().code() == Codes.REGISTER_TOPIC && refused(replies, "no broker named "))));
    }

    private static void bodies(List<ToleratedDifference> all) {
        all.add(new ToleratedDifference(
                "members-of-5",
                OLD,
                "Replies include enableActingMaster, zoneName and stateVersion. Clients of 4.9 skip "
                        + "unknown fields.",
                (exchange, replies) -> new Pair(fieldsOf4(replies.stock()), fieldsOf4(replies.ours()))));
        all.add(new ToleratedDifference(
                "zones-in-the-dialect-asked-for",
                NEW,
                "A route filtered by zone uses standard JSON if the client asked for it. Stock always "
                        + "writes bare integer keys there.",
                (exchange, replies) -> exchange.ask().code() == Codes.ROUTE
                                && Order.standard(exchange.ask())
                                && Boolean.parseBoolean(exchange.ask().field("__ZONE_MODE"))
                        ? new Pair(quotedKeys(replies.stock()), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "any-address-of-304",
                BOTH,
                "GET_SYSTEM_TOPIC_LIST_FROM_NS names the first broker in sorted order. Stock names an "
                        + "arbitrary one.",
                (exchange, replies) -> exchange.ask().code() == Codes.SYSTEM_TOPICS
                                && replies.stock().body().contains("\"brokerAddr\"")
                                && replies.ours().body().contains("\"brokerAddr\"")
                        ? new Pair(
                                edited(replies.stock(), table -> table.without("brokerAddr")),
                                edited(replies.ours(), table -> table.without("brokerAddr")))
                        : replies));
        all.add(new ToleratedDifference(
                "requests-that-only-5-understands",
                OLD,
                "REGISTER_TOPIC_IN_NAMESRV, acting masters, zones and static mappings take effect as in "
                        + "5.x. Stock 4.9 ignores them.",
                settling((exchange, replies) ->
                        (exchange.history().saysMoreThan4() || exchange.ask().field("__ZONE_MODE") != null)
                                && exchange.otherAgrees()
                                && (reads(exchange.ask())
                                        || exchange.ask().code() == Codes.WIPE
                                        || exchange.ask().code() == Codes.ADD_WRITE))));
        all.add(new ToleratedDifference(
                "switches-of-5",
                OLD,
                "The settings for topic lists, order configuration and deletion by registration work as "
                        + "in 5.x. Stock 4.9 lacks them.",
                settling((exchange, replies) -> exchange.history().setsSwitchOf5()
                        && exchange.otherAgrees()
                        && (reads(exchange.ask()) || exchange.ask().code() == Codes.REGISTER_BROKER))));
        all.add(new ToleratedDifference(
                "escapes",
                NEW,
                "Non-ASCII characters, slashes and line separators are escaped in JSON, as in stock "
                        + "before 5.4.0. The meaning is the same, and ASCII is safe everywhere.",
                (exchange, replies) -> new Pair(unescaped(replies.stock()), unescaped(replies.ours()))));
    }

    private static void tables(List<ToleratedDifference> all) {
        all.add(new ToleratedDifference(
                "deletions-hold",
                BOTH,
                "For 10 s after a deletion, a registration restores the topic only if it has a newer data version or "
                        + "comes from a restarted master. After that, any registration with the topic does. In stock "
                        + "5.x a registration in flight restores it, and 4.9 waits for another data version.",
                (exchange, replies) -> {
                    Pair rest = withoutTopics(exchange, replies, GroupHistory::isReportedDespiteDeletion, Side.STOCK);
                    return withoutTopics(exchange, rest, GroupHistory::isReportedDespiteDeletion, Side.OURS);
                }));
        all.add(new ToleratedDifference(
                "former-topics-go",
                BOTH,
                "A topic goes once three tables of its master in a row have omitted it. Stock keeps it as long as "
                        + "the name has a replica.",
                (exchange, replies) -> withoutTopics(exchange, replies, GroupHistory::isDropped, Side.STOCK)));
        all.add(new ToleratedDifference(
                "queries-ask-for-a-table",
                BOTH,
                "QUERY_DATA_VERSION is answered 'changed' unless the stored id and topics equal a table on that "
                        + "connection. Stock compares the versions alone.",
                settling((exchange, replies) -> exchange.ask().code() == Codes.QUERY_VERSION
                        && exchange.history()
                                .group(exchange.ask().field("brokerName"))
                                .mayNeedTable(exchange.ask())
                        && Map.of("changed", "true").equals(replies.ours().extFields())
                        && Map.of("changed", "false").equals(replies.stock().extFields())
                        && replies.stock().body().equals(replies.ours().body()))));
        all.add(new ToleratedDifference(
                "mappings-follow-their-topic",
                NEW,
                "A static mapping goes when its topic leaves the broker name. Stock keeps it for ever, and shows "
                        + "it for a new topic of that name.",
                (exchange, replies) -> exchange.ask().code() == Codes.ROUTE
                        ? new Pair(withoutStaleMappings(exchange, replies.stock()), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "one-topic-at-first",
                NEW,
                "A first registration with exactly one topic is accepted, since nothing is inferred from "
                        + "absent topics. Stock refuses it and keeps an empty group.",
                settling((exchange, replies) -> exchange.history().oneTopicAtFirst()
                        && exchange.otherAgrees()
                        && (reads(exchange.ask())
                                || "register broker failed"
                                        .equals(replies.stock().remark())))));
        all.add(new ToleratedDifference(
                "changes-under-an-equal-version",
                BOTH,
                "A changed table is applied even under the same data version, which has proved "
                        + "unreliable. Stock drops it.",
                (exchange, replies) -> {
                    UnaryOperator<Json.Fields> queues = table -> table.get("perm") != null
                                    && exchange.history().changedUnderOneVersion(table.text("brokerName"))
                            ? table.without("readQueueNums").without("writeQueueNums")
                            : table;
                    return new Pair(edited(replies.stock(), queues), edited(replies.ours(), queues));
                }));
        all.add(new ToleratedDifference(
                "lost-claims-are-errors",
                BOTH,
                "A registration that lost its id to a newer master gets code 1 with the holder. Stock "
                        + "reports success, and 4.9 lets it win.",
                settling((exchange, replies) -> exchange.ask().code() == Codes.REGISTER_BROKER
                        && refused(replies, "held by an address with a newer state version"))));
        all.add(new ToleratedDifference(
                "unregister-by-address",
                OLD,
                "UNREGISTER_BROKER must match the registered address, as in 5.1 and later. In 4.9 a "
                        + "former holder of the id removes the new one.",
                settling((exchange, replies) -> exchange.history().fromTwoAddresses()
                        && exchange.otherAgrees()
                        && (reads(exchange.ask()) || exchange.ask().code() == Codes.REGISTER_BROKER))));
        all.add(new ToleratedDifference(
                "lost-ids-have-no-version",
                BOTH,
                "QUERY_DATA_VERSION from an address that lost its id is answered 'changed' as in stock, "
                        + "but without the old version.",
                (exchange, replies) -> exchange.ask().code() == Codes.QUERY_VERSION
                                && exchange.history().fromTwoAddresses()
                                && replies.ours().body().isEmpty()
                                && replies.stock()
                                        .equals(replies.ours()
                                                .withBody(replies.stock().body()))
                        ? replies.settled()
                        : replies));
        all.add(new ToleratedDifference(
                "writable-with-a-master",
                NEW,
                "A group with an acting master is writable exactly while its master is present. Stock "
                        + "edits permissions as brokers come and go, and misses topics of slaves alone and of "
                        + "REGISTER_TOPIC_IN_NAMESRV.",
                ToleratedDifferences::withoutWriting));
        all.add(new ToleratedDifference(
                "flags-of-the-lowest-id",
                NEW,
                "A group's zone and acting-master flag are those of its lowest id. Stock uses those of "
                        + "the last registration.",
                (exchange, replies) -> {
                    UnaryOperator<Json.Fields> flags = table -> table.get("brokerAddrs") != null
                                    && exchange.history().dividedGroup(table.text("brokerName"))
                            ? table.without("enableActingMaster").without("zoneName")
                            : table;
                    return new Pair(edited(replies.stock(), flags), edited(replies.ours(), flags));
                }));
        all.add(new ToleratedDifference(
                "names-in-two-clusters",
                BOTH,
                "A broker name is listed in the clusters of its live replicas. Stock keeps it in a cluster after its "
                        + "brokers there have gone, and 4.9 names a master in another cluster.",
                (exchange, replies) ->
                        exchange.history().inTwoClusters() ? withoutDisputedClusters(exchange, replies) : replies));
        all.add(new ToleratedDifference(
                "deletion-by-whole-tables",
                NEW,
                "With deleteTopicWithBrokerRegistration too, a topic goes only with the third table that omits it. "
                        + "Stock deletes whatever one registration omits.",
                (exchange, replies) -> exchange.history().setting("deleteTopicWithBrokerRegistration=true")
                        ? withoutTopics(exchange, replies, GroupHistory::isOmittedByAPart, Side.OURS)
                        : replies));
        all.add(new ToleratedDifference(
                "wipes-hold",
                BOTH,
                "A wipe lasts until addWritePerm or a new master process. Stock forgets it at the next changed "
                        + "registration.",
                (exchange, replies) -> new Pair(
                        withPermissions(
                                exchange, replies.stock(), (group, perm) -> group.isWiped() ? perm & ~WRITE : perm),
                        replies.ours())));
        all.add(new ToleratedDifference(
                "permissions-as-reported",
                BOTH,
                "After a wipe or addWritePerm a topic has the permission that its broker reported. Stock keeps its own "
                        + "edit until the next changed report, and addWritePerm sets it to 6.",
                (exchange, replies) -> {
                    String topic = exchange.ask().field("topic");
                    ToIntBiFunction<GroupHistory, Integer> unedited =
                            (group, perm) -> group.isEditedInStock(topic) ? perm & (group.isWiped() ? WRITE : 0) : perm;
                    return new Pair(
                            withPermissions(exchange, replies.stock(), unedited),
                            withPermissions(exchange, replies.ours(), unedited));
                }));
    }

    private static boolean reads(Ask ask) {
        return READS.contains(ask.code());
    }

    private static Pair withoutInvalidNames(Exchange exchange, Pair replies) {
        boolean notRouted = exchange.ask().code() == Codes.ROUTE
                && impossible(exchange.ask().field("topic"))
                && replies.stock().isSuccess()
                && replies.ours().code() == 17;
        if (notRouted
                || refused(replies, "characters, at most 512 are accepted")
                || refused(replies, "is missing or blank")) {
            return replies.settled();
        }
        UnaryOperator<Json> valid = list -> filtered(list, topic -> !impossible(topic.scalarText()));
        return new Pair(edited(replies.stock(), table -> table.mapped("topicList", valid)), replies.ours());
    }

    private static Answer fieldsOf4(Answer answer) {
        return edited(
                answer,
                table -> table.without("enableActingMaster").without("zoneName").without("stateVersion"));
    }

    /** The cluster of a name that two of them claimed, wherever a reply says it. */
    private static Pair withoutDisputedClusters(Exchange exchange, Pair replies) {
        RequestHistory history = exchange.history();
        if (exchange.ask().code() == Codes.CLUSTER_TOPICS) {
            return history.disputed(exchange.ask().field("cluster")) ? replies.settled() : replies;
        }
        if (exchange.ask().code() == Codes.REGISTER_BROKER) {
            return exchange.otherAgrees() ? replies.settled() : replies;
        }
        UnaryOperator<Json.Fields> undisputed = table -> {
            Json.Fields fields = table.mapped("clusterAddrTable", clusters -> undisputed(history, clusters));
            if (exchange.ask().code() == Codes.SYSTEM_TOPICS) {
                fields = fields.mapped(
                        "topicList",
                        names -> new Json.Items(((Json.Items) names)
                                .elements().stream()
                                        .filter(name -> !history.disputed(name.scalarText())
                                                && !history.inTwoClusters(name.scalarText()))
                                        .toList()));
            }
            return table.get("cluster") != null && history.inTwoClusters(table.text("brokerName"))
                    ? fields.without("cluster")
                    : fields;
        };
        return new Pair(edited(replies.stock(), undisputed), edited(replies.ours(), undisputed));
    }

    /** Without the names that two clusters claimed, and without the clusters that have no other. */
    private static Json undisputed(RequestHistory history, Json clusters) {
        List<Json.Field> left = new ArrayList<>();
        for (Json.Field cluster : ((Json.Fields) clusters).fields()) {
            List<Json> names = ((Json.Items) cluster.value())
                    .elements().stream()
                            .filter(name -> !history.inTwoClusters(name.scalarText()))
                            .toList();
            if (!names.isEmpty()) {
                left.add(new Json.Field(cluster.key(), new Json.Items(names)));
            }
        }
        return new Json.Fields(left);
    }

    /** The settings that both have and that do not tell where a server is. */
    private static Pair sharedSettings(Pair replies) {
        Map<String, String> theirs = settings(replies.stock());
        Map<String, String> ours = settings(replies.ours());
        Set<String> shared = new TreeSet<>(theirs.keySet());
        shared.retainAll(ours.keySet());
        shared.removeAll(OWN);
        theirs.keySet().retainAll(shared);
        ours.keySet().retainAll(shared);
        return new Pair(replies.stock().withBody(lines(theirs)), replies.ours().withBody(lines(ours)));
    }

    private static String lines(Map<String, String> settings) {
        return settings.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining("\n"));
    }

    private static Map<String, String> settings(Answer answer) {
        Map<String, String> settings = new TreeMap<>();
        answer.body().lines().filter(line -> line.contains("=")).forEach(line -> {
            int equals = line.indexOf('=');
            settings.put(line.substring(0, equals), line.substring(equals + 1));
        });
        return settings;
    }

    /**
     * Takes some topics of some broker names out of one side's route, or out of both sides' topic lists and counts.
     *
     * @param which selects a topic of a broker name
     */
    private static Pair withoutTopics(
            Exchange exchange, Pair replies, BiPredicate<GroupHistory, String> which, Side side) {
        RequestHistory history = exchange.history();
        Ask ask = exchange.ask();
        if (ask.code() == Codes.ROUTE) {
            Predicate<String> excused = broker -> which.test(history.group(broker), ask.field("topic"));
            Answer route = side == Side.STOCK ? replies.stock() : replies.ours();
            Answer other = side == Side.STOCK ? replies.ours() : replies.stock();
            Set<String> extra = brokerNames(route);
            extra.removeAll(brokerNames(other));
            extra.removeIf(excused.negate());
            if (other.code() == 17 && !extra.isEmpty() && extra.equals(brokerNames(route))) {
                return replies.settled();
            }
            Answer rest = withoutBrokers(route, extra);
            return side == Side.STOCK ? new Pair(rest, other) : new Pair(other, rest);
        }
        if (ask.code() == Codes.WIPE || ask.code() == Codes.ADD_WRITE) {
            GroupHistory group = history.group(ask.field("brokerName"));
            boolean counted = replies.stock().isSuccess()
                    && replies.ours().isSuccess()
                    && group.topics().stream().anyMatch(topic -> which.test(group, topic));
            return counted ? replies.settled() : replies;
        }
        UnaryOperator<Json.Fields> unlisted = table -> table.mapped(
                "topicList",
                list -> filtered(list, topic -> !history.anyGroup(group -> which.test(group, topic.scalarText()))));
        return reads(ask) ? new Pair(edited(replies.stock(), unlisted), edited(replies.ours(), unlisted)) : replies;
    }

    private static Set<String> brokerNames(Answer route) {
        Set<String> names = new TreeSet<>();
        if (route.isSuccess() && ((Json.Fields) Json.parse(route.body())).get("queueDatas") instanceof Json.Items all) {
            all.elements().forEach(queues -> names.add(((Json.Fields) queues).text("brokerName")));
        }
        return names;
    }

    private static Answer withoutBrokers(Answer route, Set<String> brokers) {
        UnaryOperator<Json> others =
                list -> filtered(list, one -> !brokers.contains(((Json.Fields) one).text("brokerName")));
        return edited(route, table -> table.mapped("brokerDatas", others).mapped("queueDatas", others));
    }

    private static Json filtered(Json list, Predicate<Json> kept) {
        return new Json.Items(
                ((Json.Items) list).elements().stream().filter(kept).toList());
    }

    /** Returns stock's route without the mappings of broker names that the topic has left since they were reported. */
    private static Answer withoutStaleMappings(Exchange exchange, Answer stock) {
        String topic = exchange.ask().field("topic");
        return edited(stock, table -> {
            if (!(table.get(MAPPINGS) instanceof Json.Fields mappings)) {
                return table;
            }
            List<Json.Field> left = mappings.fields().stream()
                    .filter(mapping -> exchange.history().group(mapping.name()).hasMapping(topic))
                    .toList();
            return left.isEmpty() ? table.without(MAPPINGS) : table.mapped(MAPPINGS, all -> new Json.Fields(left));
        });
    }

    private static Answer withPermissions(
            Exchange exchange, Answer route, ToIntBiFunction<GroupHistory, Integer> change) {
        return edited(
                route,
                table -> table.mapped("perm", perm -> {
                    GroupHistory group = exchange.history().group(table.text("brokerName"));
                    return new Json.Scalar(Integer.toString(change.applyAsInt(group, Integer.parseInt(perm.raw()))));
                }));
    }

    /** Of topics that came beside the master: whether they can be written, and under which id its only address is shown then. */
    private static Pair withoutWriting(Exchange exchange, Pair replies) {
        if (exchange.ask().code() != Codes.ROUTE) {
            return replies;
        }
        UnaryOperator<Json.Fields> unwritten = table -> {
            String broker = table.text("brokerName");
            if (broker == null
                    || !exchange.history()
                            .besideTheMaster(broker, exchange.ask().field("topic"))) {
                return table;
            }
            return table.mapped(
                            "perm", perm -> new Json.Scalar(Integer.toString(Integer.parseInt(perm.raw()) & ~WRITE)))
                    .mapped(
                            "brokerAddrs",
                            addresses -> new Json.Items(((Json.Fields) addresses)
                                    .fields().stream().map(Json.Field::value).toList()));
        };
        return new Pair(edited(replies.stock(), unwritten), edited(replies.ours(), unwritten));
    }

    /** Whether nothing is asked for but what both have and every node may be told. */
    private static boolean onlySwitches(Ask update) {
        return new String(update.body().toByteArray(), StandardCharsets.UTF_8)
                .lines()
                .allMatch(line -> SWITCH.matcher(line).matches());
    }

    private static boolean impossible(String topic) {
        return topic == null || topic.isBlank() || topic.length() > 512;
    }

    private static boolean refused(Pair replies, String text) {
        return replies.ours().code() == 1
                && replies.ours().remark() != null
                && replies.ours().remark().contains(text);
    }

    private static Reconciler settling(BiPredicate<Exchange, Pair> when) {
        return (exchange, replies) -> when.test(exchange, replies) ? replies.settled() : replies;
    }

    /** Every table of the body changed, from the inside out; a body that is no JSON stays. */
    private static Answer edited(Answer answer, UnaryOperator<Json.Fields> change) {
        return answer.body().startsWith("{")
                ? answer.withBody(mapped(Json.parse(answer.body()), change, UnaryOperator.identity())
                        .raw())
                : answer;
    }

    private static Answer quotedKeys(Answer answer) {
        return edited(
                answer,
                table -> new Json.Fields(table.fields().stream()
                        .map(field -> new Json.Field(Json.quoted(field.name()), field.value()))
                        .toList()));
    }

    private static Answer unescaped(Answer answer) {
        return answer.body().startsWith("{")
                ? answer.withBody(mapped(
                                Json.parse(answer.body()),
                                UnaryOperator.identity(),
                                token -> token.startsWith("\"")
                                        ? Json.quoted(new Json.Scalar(token).scalarText())
                                        : token)
                        .raw())
                : answer;
    }

    private static Json mapped(Json json, UnaryOperator<Json.Fields> tables, UnaryOperator<String> tokens) {
        if (json instanceof Json.Fields table) {
            return tables.apply(new Json.Fields(table.fields().stream()
                    .map(field -> new Json.Field(tokens.apply(field.key()), mapped(field.value(), tables, tokens)))
                    .toList()));
        }
        if (json instanceof Json.Items items) {
            return new Json.Items(items.elements().stream()
                    .map(element -> mapped(element, tables, tokens))
                    .toList());
        }
        return new Json.Scalar(tokens.apply(json.raw()));
    }
}
