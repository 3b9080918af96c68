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

/** All of them; {@code docs/compatibility.md} repeats each with its reason. */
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
                "stock 5.x replies in its own form and 4.9 does so with errors; every client reads both, and a reply in the form of its"
                        + " request is the safest",
                (exchange, replies) -> replies.stock().kind() == Answer.Kind.REPLY
                                && replies.ours().kind() == Answer.Kind.REPLY
                                && replies.stock().form() != replies.ours().form()
                                && replies.ours().form() == exchange.ask().form()
                        ? new Pair(replies.stock().inBinary(), replies.ours().inBinary())
                        : replies));
        all.add(new ToleratedDifference(
                "codes-of-5-are-answered",
                OLD,
                "4.9 does not know 217, 901 and 904 and stays silent; a cluster that serves 5.x brokers must answer",
                settling((exchange, replies) -> replies.stock().kind() == Answer.Kind.SILENCE
                        && Codes.STOCK.contains(exchange.ask().code())
                        && replies.ours().kind() == Answer.Kind.REPLY)));
        all.add(new ToleratedDifference(
                "unknown-codes-are-answered",
                OLD,
                "4.9 stays silent on a code that it does not know, and its client waits out its timeout; code 3 is what 5.x says",
                settling((exchange, replies) -> replies.stock().kind() == Answer.Kind.SILENCE
                        && !Codes.STOCK.contains(exchange.ask().code())
                        && replies.ours().code() == 3)));
    }

    private static void errors(List<ToleratedDifference> all) {
        all.add(new ToleratedDifference(
                "address-of-the-questions",
                OLD,
                "the remark of code 17 ends with the address of the page of frequent questions, which has moved since 4.9",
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
                "stock goes on with nulls when a required field is missing, often says success and leaves a hole in its tables; code 1"
                        + " names the field",
                settling((exchange, replies) -> refused(replies, "is missing"))));
        all.add(new ToleratedDifference(
                "readable-numbers",
                BOTH,
                "stock logs a number that it cannot read and takes it as absent; code 1 names the field and what was expected",
                settling((exchange, replies) -> refused(replies, "expected a decimal number")
                        && replies.ours().remark().contains(" is '"))));
        all.add(new ToleratedDifference(
                "bounded-names",
                BOTH,
                "names of more than 512 characters and blank ones are refused: the table must be bounded, and nobody has such names",
                settling((exchange, replies) -> refused(replies, "characters, at most 512 are accepted")
                        || refused(replies, "is missing or blank"))));
        all.add(new ToleratedDifference(
                "topics-that-cannot-be",
                BOTH,
                "105 with a topic that is missing, blank or too long: code 17 as in stock, but the remark says what is wrong with it",
                (exchange, replies) -> exchange.ask().code() == Codes.ROUTE
                                && replies.stock().code() == 17
                                && replies.ours().code() == 17
                                && impossible(exchange.ask().field("topic"))
                        ? new Pair(replies.stock().withRemark(replies.ours().remark()), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "text-of-failures",
                BOTH,
                "stock's remark of a failure is an exception of its own with a stack frame; ours says what could not be read, and where",
                (exchange, replies) -> replies.stock().code() == 1
                                && replies.ours().code() == 1
                                && replies.stock().remark() != null
                                && replies.stock().remark().contains("Exception")
                        ? new Pair(replies.stock().withRemark(replies.ours().remark()), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "members-without-a-remark",
                NEW,
                "stock's 901 succeeds with the remark 'not set any response code', left over from its template; nobody reads it",
                (exchange, replies) -> exchange.ask().code() == Codes.MEMBER_GROUP
                                && "not set any response code"
                                        .equals(replies.stock().remark())
                        ? new Pair(replies.stock().withRemark(null), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "query-without-a-version",
                OLD,
                "4.9 fails on a 322 without a body; 5.x and we say that the version changed, so that the broker registers",
                settling((exchange, replies) -> exchange.ask().code() == Codes.QUERY_VERSION
                        && exchange.ask().body().isEmpty()
                        && replies.stock().code() == 1
                        && replies.ours().isSuccess())));
        all.add(new ToleratedDifference(
                "locked-configuration",
                BOTH,
                "318 changes only the switches on a list; stock refuses only paths, in 4.9.7 with another text, and ignores what it does"
                        + " not know or cannot read",
                settling((exchange, replies) -> exchange.ask().code() == Codes.UPDATE_CONFIG
                        && !onlySwitches(exchange.ask())
                        && (replies.ours().code() == 16 || replies.ours().code() == 1))));
        all.add(new ToleratedDifference(
                "shown-configuration",
                BOTH,
                "319 shows the configuration of this server: keys of its own, none that it does not have, its own paths and addresses, and"
                        + " one event loop for each processor where stock has three",
                (exchange, replies) -> exchange.ask().code() == Codes.READ_CONFIG
                                && replies.stock().isSuccess()
                                && replies.ours().isSuccess()
                        ? sharedSettings(replies)
                        : replies));
        all.add(new ToleratedDifference(
                "topic-of-an-unknown-broker",
                NEW,
                "stock's 217 says success and does nothing when it does not know the broker; an error names it",
                settling((exchange, replies) ->
                        exchange.ask().code() == Codes.REGISTER_TOPIC && refused(replies, "no broker named "))));
    }

    private static void bodies(List<ToleratedDifference> all) {
        all.add(new ToleratedDifference(
                "members-of-5",
                OLD,
                "4.9 has no enableActingMaster, zoneName and stateVersion; its clients skip members that they do not know",
                (exchange, replies) -> new Pair(membersOf4(replies.stock()), membersOf4(replies.ours()))));
        all.add(new ToleratedDifference(
                "zones-in-the-dialect-asked-for",
                NEW,
                "stock writes a route that is filtered by zone with bare integer keys even for clients that asked for standard JSON",
                (exchange, replies) -> exchange.ask().code() == Codes.ROUTE
                                && Order.standard(exchange.ask())
                                && Boolean.parseBoolean(exchange.ask().field("__ZONE_MODE"))
                        ? new Pair(quotedKeys(replies.stock()), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "any-address-of-304",
                BOTH,
                "stock's 304 names the address of whichever broker its hash table gives first; here it is the first in order",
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
                "217, acting masters, zones and static mappings change the tables of 5.x and not those of 4.9; we do as 5.x does",
                settling((exchange, replies) ->
                        (exchange.history().saysMoreThan4() || exchange.ask().field("__ZONE_MODE") != null)
                                && exchange.otherAgrees()
                                && (reads(exchange.ask())
                                        || exchange.ask().code() == Codes.WIPE
                                        || exchange.ask().code() == Codes.ADD_WRITE))));
        all.add(new ToleratedDifference(
                "switches-of-5",
                OLD,
                "4.9 has no switches for topic lists, for order configuration to brokers and for deletion by registration; we do as 5.x"
                        + " does",
                settling((exchange, replies) -> exchange.history().setsSwitchOf5()
                        && exchange.otherAgrees()
                        && (reads(exchange.ask()) || exchange.ask().code() == Codes.REGISTER_BROKER))));
        all.add(new ToleratedDifference(
                "escapes",
                NEW,
                "since 5.4.0 stock writes non-ASCII characters, slashes and line separators as they are, before and here as \\uXXXX and \\/;"
                        + " they mean the same, and ASCII passes everywhere",
                (exchange, replies) -> new Pair(unescaped(replies.stock()), unescaped(replies.ours()))));
    }

    private static void tables(List<ToleratedDifference> all) {
        all.add(new ToleratedDifference(
                "deleted-stays-deleted",
                BOTH,
                "a deleted topic stays deleted until a broker reports it in a newer data version; at stock any registration still on its"
                        + " way brings it back, in 4.9 the first of a broker",
                ToleratedDifferences::withoutDeleted));
        all.add(new ToleratedDifference(
                "mappings-follow-their-topic",
                NEW,
                "the static mapping of a deleted topic goes with it; stock keeps it and shows it again when a topic of that name comes"
                        + " back without one",
                (exchange, replies) -> exchange.ask().code() == Codes.ROUTE
                                && exchange.history().mapped(exchange.ask().field("topic"))
                        ? new Pair(withoutForgotten(replies), replies.ours())
                        : replies));
        all.add(new ToleratedDifference(
                "one-topic-at-first",
                NEW,
                "stock refuses the first registration of an id when it reports just one topic, and keeps an empty group; nothing is"
                        + " concluded from absence here, so it is a registration like any other",
                settling((exchange, replies) -> exchange.history().oneTopicAtFirst()
                        && exchange.otherAgrees()
                        && (reads(exchange.ask())
                                || "register broker failed"
                                        .equals(replies.stock().remark())))));
        all.add(new ToleratedDifference(
                "changes-under-an-equal-version",
                BOTH,
                "stock drops a table that differs under the data version it already has; a data version alone has lied in the field, so"
                        + " the table counts",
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
                "stock answers success to a registration that lost its id to a newer master, and 4.9 lets it win; code 1 says who holds"
                        + " the id",
                settling((exchange, replies) -> exchange.ask().code() == Codes.REGISTER_BROKER
                        && refused(replies, "held by an address with a newer state version"))));
        all.add(new ToleratedDifference(
                "goodbyes-name-an-address",
                OLD,
                "a goodbye from an address that lost its id takes the new holder away in 4.9; 5.1 and later, and we, compare addresses",
                settling((exchange, replies) -> exchange.history().fromTwoAddresses()
                        && exchange.otherAgrees()
                        && (reads(exchange.ask()) || exchange.ask().code() == Codes.REGISTER_BROKER))));
        all.add(new ToleratedDifference(
                "lost-ids-have-no-version",
                BOTH,
                "322 of an address that lost its id is answered that the version changed, as in stock, but without the version that stock"
                        + " still keeps for the address",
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
                "a group with an acting master can be written while its master is there and not without it; stock edits the permission"
                        + " when a registration or a goodbye comes, and keeps it for topics of slaves alone and those of 217",
                ToleratedDifferences::withoutWriting));
        all.add(new ToleratedDifference(
                "groups-speak-with-one-voice",
                NEW,
                "zone and acting-master flag of a group are those of its lowest id; in stock those of whoever registered last",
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
                "stock keeps the second cluster of a name that two clusters claimed after all its brokers have gone, and 4.9 names a"
                        + " master in another cluster; here a cluster is there as long as it has a member, and the first cluster of a name as long as the name has one",
                (exchange, replies) ->
                        exchange.history().inTwoClusters() ? withoutDisputedClusters(exchange, replies) : replies));
        all.add(new ToleratedDifference(
                "increments-delete-nothing",
                NEW,
                "with deleteTopicWithBrokerRegistration stock drops whatever one registration does not name; here only the repeat of a"
                        + " whole table says what is gone",
                settling((exchange, replies) -> exchange.history().setting("deleteTopicWithBrokerRegistration=true")
                        && replies.stock().code() == 17
                        && replies.ours().isSuccess())));
        all.add(new ToleratedDifference(
                "permission-masks",
                BOTH,
                "wiping is a mask that outlives heartbeats and restarts, and adding gives back exactly what the broker reports, where stock"
                        + " edits the permission, sets it to 6 and forgets it at the next change",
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
