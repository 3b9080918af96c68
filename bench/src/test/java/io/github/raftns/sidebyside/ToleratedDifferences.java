package io.github.raftns.sidebyside;

import io.github.raftns.bench.lab.rocketmq.RocketmqVersion;
import io.github.raftns.sidebyside.ToleratedDifference.Reconciler;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lists every way in which raftns may reply differently from stock. {@code docs/compatibility.md} repeats each with its
 * reason.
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
                "address-of-the-questions",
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
                        + "reports success and corrupts its tables.",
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
                "Blank names and names over 512 characters are refused, to keep the table bounded.",
                settling((exchange, replies) -> refused(replies, "characters, at most 512 are accepted")
                        || refused(replies, "is missing or blank"))));
        all.add(new ToleratedDifference(
                "topics-that-cannot-be",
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
                (exchange, replies) -> new Pair(membersOf4(replies.stock()), membersOf4(replies.ours()))));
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
                "deleted-stays-deleted",
                BOTH,
                "A deleted topic returns only under a newer data version. In stock a registration in "
                        + "flight brings it back, in 4.9 a broker's first one.",
                ToleratedDifferences::withoutDeleted));
        all.add(new ToleratedDifference(
                "mappings-follow-their-topic",
                NEW,
                "A static mapping is deleted with its topic. Stock keeps it and shows the stale mapping "
                        + "for a new topic of that name.",
                (exchange, replies) -> exchange.ask().code() == Codes.ROUTE
                                && exchange.history().mapped(exchange.ask().field("topic"))
                        ? new Pair(withoutForgotten(replies), replies.ours())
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
                    UnaryOperator<Json.Table> queues = table -> table.get("perm") != null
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
                "goodbyes-name-an-address",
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
                "written-with-their-master",
                NEW,
                "A group with an acting master is writable exactly while its master is present. Stock "
                        + "edits permissions as brokers come and go, and misses topics of slaves alone and of "
                        + "REGISTER_TOPIC_IN_NAMESRV.",
                ToleratedDifferences::withoutWriting));
        all.add(new ToleratedDifference(
                "groups-speak-with-one-voice",
                NEW,
                "A group's zone and acting-master flag are those of its lowest id. Stock uses those of "
                        + "the last registration.",
                (exchange, replies) -> {
                    UnaryOperator<Json.Table> flags = table -> table.get("brokerAddrs") != null
                                    && exchange.history().dividedGroup(table.text("brokerName"))
                            ? table.without("enableActingMaster").without("zoneName")
                            : table;
                    return new Pair(edited(replies.stock(), flags), edited(replies.ours(), flags));
                }));
        all.add(new ToleratedDifference(
                "names-in-two-clusters",
                BOTH,
                "A cluster is listed while it has a member, and a name's first cluster while the name has"
                        + " one. Stock keeps the second cluster after its brokers have gone, and 4.9 names a master"
                        + " in another cluster.",
                (exchange, replies) ->
                        exchange.history().inTwoClusters() ? withoutDisputedClusters(exchange, replies) : replies));
        all.add(new ToleratedDifference(
                "increments-delete-nothing",
                NEW,
                "With deleteTopicWithBrokerRegistration, only a repeated complete table deletes topics. "
                        + "Stock deletes whatever one registration omits.",
                settling((exchange, replies) -> exchange.history().setting("deleteTopicWithBrokerRegistration=true")
                        && replies.stock().code() == 17
                        && replies.ours().isSuccess())));
        all.add(new ToleratedDifference(
                "permission-masks",
                BOTH,
                "A wipe outlives heartbeats and restarts, and adding restores what the broker reports. "
                        + "Stock edits the permission, sets it to 6 and forgets it at the next change.",
                (exchange, replies) -> {
                    UnaryOperator<Json.Table> permission = table -> table.get("perm") != null
                                    && table.get("brokerName") != null
                                    && exchange.history().masked(table.text("brokerName"))
                            ? table.without("perm")
                            : table;
                    return new Pair(edited(replies.stock(), permission), edited(replies.ours(), permission));
                }));
    }

    private static boolean reads(Ask ask) {
        return READS.contains(ask.code());
    }

    private static Answer membersOf4(Answer answer) {
        return edited(
                answer,
                table -> table.without("enableActingMaster").without("zoneName").without("stateVersion"));
    }

    /** The cluster of a name that two of them claimed, wherever a reply says it. */
    private static Pair withoutDisputedClusters(Exchange exchange, Pair replies) {
        History history = exchange.history();
        if (exchange.ask().code() == Codes.CLUSTER_TOPICS) {
            return history.disputed(exchange.ask().field("cluster")) ? replies.settled() : replies;
        }
        if (exchange.ask().code() == Codes.REGISTER_BROKER) {
            return exchange.otherAgrees() ? replies.settled() : replies;
        }
        UnaryOperator<Json.Table> undisputed = table -> {
            Json.Table members = table.mapped("clusterAddrTable", clusters -> undisputed(history, clusters));
            if (exchange.ask().code() == Codes.SYSTEM_TOPICS) {
                members = members.mapped(
                        "topicList",
                        names -> new Json.Items(((Json.Items) names)
                                .elements().stream()
                                        .filter(name -> !history.disputed(name.scalarText())
                                                && !history.inTwoClusters(name.scalarText()))
                                        .toList()));
            }
            return table.get("cluster") != null && history.inTwoClusters(table.text("brokerName"))
                    ? members.without("cluster")
                    : members;
        };
        return new Pair(edited(replies.stock(), undisputed), edited(replies.ours(), undisputed));
    }

    /** Without the names that two clusters claimed, and without the clusters that have no other. */
    private static Json undisputed(History history, Json clusters) {
        List<Json.Member> left = new ArrayList<>();
        for (Json.Member cluster : ((Json.Table) clusters).members()) {
            List<Json> names = ((Json.Items) cluster.value())
                    .elements().stream()
                            .filter(name -> !history.inTwoClusters(name.scalarText()))
                            .toList();
            if (!names.isEmpty()) {
                left.add(new Json.Member(cluster.key(), new Json.Items(names)));
            }
        }
        return new Json.Table(left);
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

    private static Pair withoutDeleted(Exchange exchange, Pair replies) {
        int code = exchange.ask().code();
        if (code == Codes.ROUTE) {
            boolean back = replies.stock().isSuccess()
                    && exchange.history().deleted(exchange.ask().field("topic"));
            return back ? withoutReturned(replies) : replies;
        }
        if (code == Codes.WIPE || code == Codes.ADD_WRITE) {
            boolean counted = replies.stock().isSuccess()
                    && replies.ours().isSuccess()
                    && exchange.history().any(Codes.DELETE_TOPIC, ask -> true);
            return counted ? replies.settled() : replies;
        }
        return reads(exchange.ask())
                ? new Pair(withoutDeleted(exchange, replies.stock()), withoutDeleted(exchange, replies.ours()))
                : replies;
    }

    /** The route of a deleted topic without the brokers that only stock still names; what both name is left to be compared. */
    private static Pair withoutReturned(Pair replies) {
        if (replies.ours().code() == 17) {
            return replies.settled();
        }
        if (!replies.ours().isSuccess()) {
            return replies;
        }
        Set<String> here = new TreeSet<>();
        edited(replies.ours(), table -> {
            if (table.get("brokerName") != null) {
                here.add(table.text("brokerName"));
            }
            return table;
        });
        UnaryOperator<Json> kept = list -> new Json.Items(((Json.Items) list)
                .elements().stream()
                        .filter(one -> here.contains(((Json.Table) one).text("brokerName")))
                        .toList());
        return new Pair(
                edited(replies.stock(), table -> table.mapped("brokerDatas", kept)
                        .mapped("queueDatas", kept)),
                replies.ours());
    }

    /** Stock's route without the mappings that ours does not have. */
    private static Answer withoutForgotten(Pair replies) {
        Set<String> here = new TreeSet<>();
        edited(
                replies.ours(),
                table -> table.mapped("topicQueueMappingByBroker", mappings -> {
                    ((Json.Table) mappings).members().forEach(mapping -> here.add(mapping.name()));
                    return mappings;
                }));
        return edited(replies.stock(), table -> {
            Json.Table left = table.mapped(
                    "topicQueueMappingByBroker",
                    mappings -> new Json.Table(((Json.Table) mappings)
                            .members().stream()
                                    .filter(mapping -> here.contains(mapping.name()))
                                    .toList()));
            return here.isEmpty() ? left.without("topicQueueMappingByBroker") : left;
        });
    }

    /** Of topics that came beside the master: whether they can be written, and under which id its only address is shown then. */
    private static Pair withoutWriting(Exchange exchange, Pair replies) {
        if (exchange.ask().code() != Codes.ROUTE) {
            return replies;
        }
        UnaryOperator<Json.Table> unwritten = table -> {
            String broker = table.text("brokerName");
            if (broker == null
                    || !exchange.history()
                            .besideTheMaster(broker, exchange.ask().field("topic"))) {
                return table;
            }
            return table.mapped("perm", perm -> new Json.Scalar(Integer.toString(Integer.parseInt(perm.raw()) & ~2)))
                    .mapped(
                            "brokerAddrs",
                            addresses -> new Json.Items(((Json.Table) addresses)
                                    .members().stream().map(Json.Member::value).toList()));
        };
        return new Pair(edited(replies.stock(), unwritten), edited(replies.ours(), unwritten));
    }

    private static Answer withoutDeleted(Exchange exchange, Answer answer) {
        return edited(
                answer,
                table -> table.mapped(
                        "topicList",
                        list -> new Json.Items(((Json.Items) list)
                                .elements().stream()
                                        .filter(topic -> !exchange.history().deleted(topic.scalarText()))
                                        .toList())));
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
    private static Answer edited(Answer answer, UnaryOperator<Json.Table> change) {
        return answer.body().startsWith("{")
                ? answer.withBody(mapped(Json.parse(answer.body()), change, UnaryOperator.identity())
                        .raw())
                : answer;
    }

    private static Answer quotedKeys(Answer answer) {
        return edited(
                answer,
                table -> new Json.Table(table.members().stream()
                        .map(member -> new Json.Member(Json.quoted(member.name()), member.value()))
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

    private static Json mapped(Json json, UnaryOperator<Json.Table> tables, UnaryOperator<String> tokens) {
        if (json instanceof Json.Table table) {
            return tables.apply(new Json.Table(table.members().stream()
                    .map(member -> new Json.Member(tokens.apply(member.key()), mapped(member.value(), tables, tokens)))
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
