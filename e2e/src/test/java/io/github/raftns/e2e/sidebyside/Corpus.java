package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.testkit.RawRegistration.Topic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Builds the fixed requests: every request code with valid, missing, wrong and hostile fields. Each section is written
 * once and sent as every release in both header formats.
 */
final class Corpus {
    private int next;

    private Corpus() {}

    static List<Section> sections() {
        return new Corpus().all();
    }

    /** The sections as a 5.5.0 client sends them in JSON and a 4.9.7 client in binary, except those that damage stock. */
    static List<Section> sample() {
        List<String> clients = List.of(
                Script.client(ClientVersion.V5_5_0, HeaderForm.JSON),
                Script.client(ClientVersion.V4_9_7, HeaderForm.BINARY));
        return sections().stream()
                .filter(section -> !section.damages() && clients.stream().anyMatch(section.name()::endsWith))
                .toList();
    }

    @FunctionalInterface
    private interface Writer {
        Section write(Script script);
    }

    private List<Section> all() {
        List<Section> sections = new ArrayList<>();
        everyClient("nothing there", Corpus::nothingThere, sections);
        everyClient("registrations", Corpus::registrations, sections);
        everyClient("key-value items", Corpus::keyValues, sections);
        everyClient("permissions", Corpus::permissions, sections);
        everyClient("topics", Corpus::topics, sections);
        everyClient("restarts", Corpus::restarts, sections);
        everyClient("unit flags", Corpus::unitFlags, sections);
        everyClient("acting masters", Corpus::actingMasters, sections);
        everyClient("zones", Corpus::zones, sections);
        everyClient("static mappings", Corpus::mappings, sections);
        everyClient("bodies", Corpus::bodies, sections);
        everyClient("names", Corpus::names, sections);
        everyClient("hostile names", Corpus::hostileNames, sections);
        everyClient("configuration", Corpus::configuration, sections);
        everyClient("unknown codes", Corpus::unknownCodes, sections);
        everyClient("wrong fields", Corpus::wrongFields, sections);
        everyClient("missing fields", Corpus::missingFields, sections);
        for (ClientVersion version :
                List.of(ClientVersion.V4_9_7, ClientVersion.V5_5_0)) { // the header does not matter for them
            sections.add(claims(new Script("claims", "s%03d".formatted(next++), version, HeaderForm.JSON)));
        }
        return sections;
    }

    private void everyClient(String name, Writer writer, List<Section> into) {
        for (ClientVersion version : ClientVersion.values()) {
            for (HeaderForm form : HeaderForm.values()) {
                into.add(writer.write(new Script(name, "s%03d".formatted(next++), version, form)));
            }
        }
    }

    private static Section nothingThere(Script script) {
        Replica nobody = script.replica("C", "b", 0, 1000);
        script.reads("C", "T");
        return script.add(
                        script.ask(Codes.GET_KV)
                                .with("namespace", script.name("ns"))
                                .with("key", "k"),
                        script.ask(Codes.DELETE_KV)
                                .with("namespace", script.name("ns"))
                                .with("key", "k"),
                        script.ask(Codes.LIST_KV).with("namespace", script.name("ns")),
                        script.ask(Codes.WIPE).with("brokerName", nobody.name()),
                        script.ask(Codes.ADD_WRITE).with("brokerName", nobody.name()),
                        script.ask(Codes.DELETE_TOPIC).with("topic", script.name("T")),
                        script.ask(Codes.DELETE_TOPIC)
                                .with("topic", script.name("T"))
                                .with("clusterName", script.name("C")),
                        script.ask(Codes.REGISTER_TOPIC)
                                .with("topic", script.name("T"))
                                .body(queues(nobody.name(), 4)),
                        nobody.unregister(),
                        nobody.queryVersion(Table.of(1)),
                        nobody.group(),
                        nobody.heartbeat())
                .end();
    }

    private static Section registrations(Script script) {
        Replica master = script.replica("C", "b", 0, 1001);
        Replica slave = script.replica("C", "b", 1, 1002);
        Replica other = script.replica("C", "b2", 0, 1003);
        Topic first = Topic.of(script.name("T1"));
        Topic second = Topic.of(script.name("T2")).permission(4);
        Topic third = Topic.of(script.name("T3")).queues(8);
        script.add(master.register(Table.of(1, first, second))).reads("C", "T1", "T2", "T3");
        script.add(slave.register(Table.of(1, first, second, third))).reads("C", "T1", "T2", "T3");
        script.add(other.register(Table.of(1, first, third))).reads("C", "T1", "T2", "T3");
        script.add(
                master.register(Table.of(1, first, second)), // again
                master.register(Table.of(1, first.queues(9), second)), // not in a new version
                script.route("T1"),
                master.register(Table.of(2, first.queues(5), second)),
                script.route("T1"),
                master.register(Table.of(3, third)), // one topic
                master.register(Table.of(3, third.queues(2))),
                script.route("T1"),
                script.route("T3"),
                master.queryVersion(Table.of(3)),
                master.queryVersion(Table.of(4)),
                master.queryVersion(Table.of(4)).withoutReply(),
                master.queryVersion(Table.of(3)).body("not a version"),
                slave.queryVersion(Table.of(1)),
                master.identified(Codes.QUERY_VERSION),
                master.group(),
                master.in(script.name("D")).group(),
                master.heartbeat(),
                master.heartbeat().withoutReply(),
                slave.register(Table.of(2, first, second)),
                master.register(Table.of(4, first, second).filteredBy(List.of("127.9.0.1:70", "127.9.0.1:71"))),
                script.route("T1"),
                master.register(Table.of(5, first, second).filteredBy(null)),
                script.route("T1"),
                master.register(Table.of(6, first, second)),
                script.route("T1"));
        script.add(master.unregister())
                .reads("C", "T1", "T2", "T3")
                .add(slave.queryVersion(Table.of(1)), master.group());
        script.add(slave.register(Table.of(3, first, second)), script.route("T1"));
        script.add(master.register(Table.of(7, first, second)), script.route("T2"));
        script.add(master.unregister(), slave.unregister()).reads("C", "T1", "T2", "T3");
        return script.add(other.unregister()).reads("C", "T1").end();
    }

    private static Section keyValues(Script script) {
        String namespace = script.name("ns");
        String odd = "a/b \"q\" \\ é中=\u2028<x>&'";
        Ask put = script.ask(Codes.PUT_KV).with("namespace", namespace);
        Ask get = script.ask(Codes.GET_KV).with("namespace", namespace);
        Ask delete = script.ask(Codes.DELETE_KV).with("namespace", namespace);
        Ask list = script.ask(Codes.LIST_KV).with("namespace", namespace);
        script.add(
                put.with("key", "k1").with("value", "v1"),
                get.with("key", "k1"),
                put.with("key", "k1").with("value", "v2"),
                get.with("key", "k1"),
                put.with("key", odd).with("value", odd),
                get.with("key", odd),
                list,
                get.with("key", "k2"),
                delete.with("key", "k2"),
                delete.with("key", odd),
                delete.with("key", "k1"),
                delete.with("key", "k1"),
                get.with("key", "k1"),
                list);
        Replica master = script.replica("C", "b", 0, 1010);
        Table table = Table.of(1, Topic.of(script.name("T1")), Topic.of(script.name("T2")));
        Ask order =
                script.ask(Codes.PUT_KV).with("namespace", "ORDER_TOPIC_CONFIG").with("key", script.name("T1"));
        script.add(order.with("value", master.name() + ":4"), master.register(table), script.route("T1"))
                .setting("orderMessageEnable", true)
                .add(script.route("T1"), script.route("T2"))
                .add(script.ask(Codes.DELETE_KV)
                        .with("namespace", "ORDER_TOPIC_CONFIG")
                        .with("key", script.name("T1")))
                .add(script.route("T1"), master.register(table))
                .setting("orderMessageEnable", false)
                .add(script.route("T1"));
        return script.end();
    }

    private static Section permissions(Script script) {
        Replica master = script.replica("C", "b", 0, 1020);
        Replica other = script.replica("C", "b2", 0, 1021);
        Topic first = Topic.of(script.name("T1"));
        Topic second = Topic.of(script.name("T2")).permission(4);
        Topic third = Topic.of(script.name("T3")).permission(7);
        Ask wipe = script.ask(Codes.WIPE).with("brokerName", master.name());
        Ask add = script.ask(Codes.ADD_WRITE).with("brokerName", master.name());
        script.add(master.register(Table.of(1, first, second, third)), other.register(Table.of(1, first, second)));
        script.add(wipe).reads("C", "T1", "T2", "T3");
        script.add(wipe, master.register(Table.of(1, first, second, third)), script.route("T1"));
        script.add(master.register(Table.of(2, first, second, third)), script.route("T1"), wipe);
        script.add(add).reads("C", "T1", "T2", "T3");
        return script.add(add).end();
    }

    private static Section topics(Script script) {
        Replica master = script.replica("C", "b", 0, 1030);
        Replica other = script.replica("D", "b2", 0, 1031);
        Topic first = Topic.of(script.name("T1"));
        Topic second = Topic.of(script.name("T2"));
        Ask delete = script.ask(Codes.DELETE_TOPIC).with("topic", script.name("T1"));
        Ask put = script.ask(Codes.REGISTER_TOPIC).with("topic", script.name("T9"));
        script.add(master.register(Table.of(1, first, second)), other.register(Table.of(1, first, second)));
        script.add(
                delete.with("clusterName", script.name("E")),
                script.route("T1"),
                delete.with("clusterName", script.name("C")),
                script.route("T1"),
                script.ask(Codes.CLUSTER_TOPICS).with("cluster", script.name("C")),
                script.ask(Codes.CLUSTER_TOPICS).with("cluster", script.name("D")),
                delete,
                script.route("T1"),
                script.ask(Codes.ALL_TOPICS),
                master.register(Table.of(1, first, second)), // the deletion is in its grace period
                script.route("T1"),
                master.register(Table.of(0, first, second)), // also against an older version
                script.route("T1"),
                master.register(Table.of(2, first, second)),
                script.route("T1"));
        script.add(
                put.body(queues(master.name(), 3)),
                script.route("T9"),
                put.body(queues(master.name(), 5)),
                script.route("T9"),
                put.body(queues(other.name(), 5)),
                script.route("T9"),
                put.body(queues(script.name("none"), 5)),
                script.route("T9"),
                put,
                put.body("{}"),
                put.body("{\"queueDatas\":[]}"),
                put.body("no json"),
                script.route("T9"),
                script.ask(Codes.ALL_TOPICS));
        return script.end();
    }

    /** A wiped master returns without one of its topics, while its slave stays. */
    private static Section restarts(Script script) {
        Replica master = script.replica("C", "b", 0, 1035);
        Replica slave = script.replica("C", "b", 1, 1036);
        Topic ofBroker = Topic.of(master.name());
        Topic ofCluster = Topic.of(master.cluster());
        Topic kept = Topic.of(script.name("T1"));
        Table before = Table.of(1, ofBroker, ofCluster, kept, Topic.of(script.name("T2")));
        Table after = Table.of(2, ofBroker, ofCluster, kept);
        return script.add(
                        master.register(before),
                        slave.register(before),
                        script.ask(Codes.WIPE).with("brokerName", master.name()),
                        master.unregister(),
                        script.route("T1"),
                        master.register(after),
                        script.route("T1"),
                        script.route("T2"),
                        master.queryVersion(after),
                        master.register(after),
                        master.register(after), // the third table without the topic
                        master.queryVersion(after))
                .reads("C", "T1", "T2")
                .end();
    }

    private static Section unitFlags(Script script) {
        Replica master = script.replica("C", "b", 0, 1040);
        List<Topic> topics = new ArrayList<>();
        for (int flags = 0; flags <= 4; flags++) {
            topics.add(Topic.of(script.name("T" + flags)).flags(flags));
        }
        return script.add(master.register(Table.of(1, topics)))
                .reads("C", "T0", "T1", "T2", "T3", "T4")
                .end();
    }

    private static Section actingMasters(Script script) {
        Replica master = script.replica("C", "b", 0, 1050);
        Replica slave = script.replica("C", "b", 1, 1051);
        Replica second = script.replica("C", "b", 2, 1052);
        Table table = Table.of(
                1, Topic.of(script.name("T1")), Topic.of(script.name("T2")).permission(4));
        for (boolean substituted : List.of(false, true)) {
            script.setting("supportActingMaster", substituted);
            for (String acting : List.of("true", "false")) {
                for (Replica replica : List.of(master, slave, second)) {
                    script.add(replica.register(table)
                            .with("enableActingMaster", acting)
                            .with("heartbeatTimeoutMillis", "100000"));
                }
                script.reads("C", "T1", "T2").add(master.group());
                script.add(master.unregister()).reads("C", "T1", "T2").add(master.group());
                script.add(slave.register(table).with("enableActingMaster", acting))
                        .reads("C", "T1", "T2");
                script.add(slave.unregister()).reads("C", "T1", "T2").add(master.group());
                script.add(master.register(table).with("enableActingMaster", acting))
                        .reads("C", "T1", "T2");
                script.add(master.unregister(), second.unregister()).reads("C", "T1");
            }
        }
        return script.setting("supportActingMaster", false).end();
    }

    private static Section zones(Script script) {
        Replica here = script.replica("C", "b", 0, 1060);
        Replica there = script.replica("C", "b2", 0, 1061);
        Replica anywhere = script.replica("C", "b3", 0, 1062);
        Table table = Table.of(1, Topic.of(script.name("T1")), Topic.of(script.name("T2")));
        script.add(
                here.register(table).with("__ZONE_NAME", "z1"),
                there.register(table).with("__ZONE_NAME", "z2"),
                anywhere.register(table));
        script.reads("C", "T1");
        for (String zone : List.of("z1", "Z2", "z3", "")) {
            for (String mode : List.of("true", "TRUE", "false", "no")) {
                script.add(script.route("T1").with("__ZONE_NAME", zone).with("__ZONE_MODE", mode));
            }
        }
        return script.add(
                        script.route("T1").with("__ZONE_MODE", "true"),
                        script.route("T1").with("__ZONE_NAME", "z1"),
                        script.route("T9").with("__ZONE_NAME", "z1").with("__ZONE_MODE", "true"),
                        here.group(),
                        script.replica("C", "b", 1, 1063).register(table).with("__ZONE_NAME", "z2"),
                        script.route("T1"))
                .end();
    }

    private static Section mappings(Script script) {
        Replica master = script.replica("C", "b", 0, 1070);
        Table table = Table.of(1, Topic.of(script.name("T1")), Topic.of(script.name("T2")));
        return script.add(
                        master.register(table.mapping(List.of(script.name("T1")))),
                        script.route("T1"),
                        script.route("T2"),
                        script.route("T1").with("acceptStandardJsonOnly", "true"),
                        master.register(Table.of(2, table.topics())),
                        script.route("T1"),
                        master.register(Table.of(3, table.topics()).mapping(List.of(script.name("T2")))),
                        script.route("T1"),
                        script.route("T2"),
                        script.ask(Codes.DELETE_TOPIC).with("topic", script.name("T2")),
                        script.route("T2"),
                        master.register(Table.of(4, table.topics())),
                        script.route("T2"))
                .end();
    }

    private static Section bodies(Script script) {
        Replica master = script.replica("C", "b", 0, 1080);
        Table table = Table.of(
                1, Topic.of(script.name("T1")), Topic.of(script.name("T2")).queues(7));
        Ask good = master.register(table);
        String json = new String(good.body().toByteArray(), StandardCharsets.UTF_8);
        byte[] zlib = master.registerCompressed(table).body().toByteArray();
        return script.add(
                        good.with("bodyCrc32", "1"),
                        master.registerCompressed(table).with("bodyCrc32", "1"),
                        good.body("no json"),
                        good.body("[]"),
                        good.body("{}"),
                        good.body("{\"topicConfigSerializeWrapper\":null}"),
                        good.body(json.substring(0, json.length() / 2)),
                        good.with("compressed", "true"),
                        script.route("T1"),
                        master.registerCompressed(table),
                        script.route("T1"),
                        script.route("T2"),
                        master.registerCompressed(table).with("compressed", "TRUE"),
                        master.registerCompressed(table).body(EncodedBody.owning(Arrays.copyOf(zlib, zlib.length / 2))),
                        master.registerCompressed(Table.of(2, table.topics())).with("bodyCrc32", "0"),
                        master.unregister(),
                        good.body(EncodedBody.EMPTY),
                        script.ask(Codes.CLUSTER_INFO),
                        master.identified(Codes.QUERY_VERSION).body(table.dataVersion(script.version())),
                        script.ask(Codes.CLUSTER_INFO).body("a body nobody reads"))
                .end();
    }

    private static Section names(Script script) {
        List<String> odd =
                List.of("é", "中/文", "'x'", "<a&b>", "\"q\"", "back\\slash", "line\u2028end", "a b", "a,b:{c}");
        for (int at = 0; at < odd.size(); at++) {
            Replica master = new Replica(
                    script.name("C" + odd.get(at)),
                    script.name("b" + odd.get(at)),
                    0,
                    "127.9.0.1:" + (1100 + at),
                    script.version(),
                    script.form());
            String topic = "T" + odd.get(at);
            script.add(
                    master.register(Table.of(1, Topic.of(script.name(topic)), Topic.of(script.name("T")))),
                    script.route(topic),
                    script.route(topic).with("acceptStandardJsonOnly", "true"),
                    master.group(),
                    script.ask(Codes.CLUSTER_TOPICS).with("cluster", master.cluster()));
        }
        String overlong = "x".repeat(600);
        Table withInvalidNames = Table.of(1, Topic.of(""), Topic.of(script.name(overlong)), Topic.of(script.name("T")));
        script.add(script.replica("C", "b", 0, 1120).register(withInvalidNames), script.route(overlong));
        return script.reads("C", "T").end();
    }

    /** In every field that holds a name, of something that is not there and of something that is. */
    private static Section hostileNames(Script script) {
        List<String> hostile = List.of(
                "x".repeat(600),
                "\u0000null",
                "line\nbreak",
                "tab\tand\rreturn",
                "\u202Ebidi",
                "\uD83D\uDE00",
                "%00%0a",
                "../..");
        for (int at = 0; at < hostile.size(); at++) {
            String name = script.name(hostile.get(at));
            Replica replica = new Replica(name, name, 0, "127.9.0.1:" + (1300 + at), script.version(), script.form());
            script.add(namedSo(script, name));
            script.add(replica.group(), replica.heartbeat(), replica.queryVersion(Table.of(1)), replica.unregister());
            script.add(replica.register(Table.of(1, Topic.of(name), Topic.of(script.name("T")))));
            script.add(namedSo(script, name));
            script.add(replica.group(), replica.queryVersion(Table.of(1)));
            if (!name.endsWith(
                    "xxx")) { // stock takes the long one, so its tables are other ones until the unregistration
                script.reads("C", "T");
            }
            script.add(replica.unregister());
        }
        return script.reads("C", "T").end();
    }

    private static Ask[] namedSo(Script script, String name) {
        Ask item = script.ask(Codes.GET_KV).with("namespace", name).with("key", name);
        return new Ask[] {
            script.ask(Codes.ROUTE).with("topic", name),
            script.ask(Codes.CLUSTER_TOPICS).with("cluster", name),
            script.ask(Codes.WIPE).with("brokerName", name),
            script.ask(Codes.ADD_WRITE).with("brokerName", name),
            script.ask(Codes.REGISTER_TOPIC).with("topic", name).body(queues(name, 2)),
            script.ask(Codes.DELETE_TOPIC).with("topic", name).with("clusterName", name),
            script.ask(Codes.DELETE_TOPIC).with("topic", name),
            item,
            script.ask(Codes.PUT_KV).with("namespace", name).with("key", name).with("value", name),
            item,
            script.ask(Codes.LIST_KV).with("namespace", name),
            script.ask(Codes.DELETE_KV).with("namespace", name).with("key", name),
            item
        };
    }

    private static Section claims(Script script) {
        Replica first = script.replica("C", "b", 0, 1201);
        Table table = Table.of(1, Topic.of(script.name("T1")), Topic.of(script.name("T2")));
        // another address for the same id
        script.add(first.register(table), first.at("127.9.0.1:1202").register(table))
                .reads("C", "T1");
        script.add(first.unregister()).reads("C", "T1"); // of the address that lost the id
        script.add(first.at("127.9.0.1:1202").unregister()).reads("C", "T1");
        // another id for the same address
        script.add(first.register(table), first.id(3).register(table)).reads("C", "T1");
        script.add(first.id(3).unregister()).reads("C", "T1");
        // a newer master
        script.add(
                        first.register(table.state(2)),
                        first.at("127.9.0.1:1202").register(table.state(1)),
                        script.route("T1"),
                        first.at("127.9.0.1:1202").register(table.state(3)),
                        script.route("T1"))
                .reads("C", "T1");
        script.add(first.at("127.9.0.1:1202").unregister(), first.unregister()).reads("C", "T1");
        // a single topic at first
        Replica lonely = script.replica("C", "b2", 0, 1203);
        script.add(lonely.register(Table.of(1, Topic.of(script.name("T1"))))).reads("C", "T1");
        script.add(lonely.unregister()).reads("C", "T1");
        // one name in two clusters
        Replica elsewhere = script.replica("D", "b", 1, 1204);
        script.add(first.register(table), elsewhere.register(table))
                .reads("C", "T1")
                .reads("D", "T1");
        script.add(elsewhere.queryVersion(table), elsewhere.group(), elsewhere.heartbeat());
        script.add(elsewhere.unregister(), first.unregister()).reads("C", "T1").reads("D", "T1");
        return script.end(true);
    }

    private static Section configuration(Script script) {
        Ask update = script.ask(Codes.UPDATE_CONFIG);
        Replica master = script.replica("C", "b", 0, 1300);
        Table table = Table.of(1, Topic.of(script.name("T1")), Topic.of(script.name("T2")));
        script.add(script.ask(Codes.READ_CONFIG), update, update.body("\n"), update.body("# nothing"));
        for (String locked : List.of("kvConfigPath", "configStorePath", "rocketmqHome", "configBlackList")) {
            script.add(update.body(locked + "=/x\n"));
        }
        return script.add(
                        update.body("noSuchKey=1\n"),
                        update.body("orderMessageEnable=maybe\n"),
                        update.body("orderMessageEnable=\\uZZZZ\n"),
                        update.body("listenPort=1\n"),
                        update.body("productEnvName=a\\nkvConfigPath=/x\n"),
                        script.ask(Codes.READ_CONFIG),
                        master.register(table),
                        update.body("enableTopicList=false\nenableAllTopicList=false\n"))
                .reads("C", "T1")
                .add(update.body("enableTopicList=true\nenableAllTopicList=true\n"))
                .reads("C", "T1")
                .add(script.ask(Codes.PUT_KV)
                        .with("namespace", "ORDER_TOPIC_CONFIG")
                        .with("key", script.name("T1"))
                        .with("value", "x:4"))
                .setting("returnOrderTopicConfigToBroker", false)
                .add(master.register(table))
                .setting("returnOrderTopicConfigToBroker", true)
                .add(master.register(table))
                .setting("deleteTopicWithBrokerRegistration", true)
                .add(
                        master.register(Table.of(2, table.topics().get(0), Topic.of(script.name("T3")))),
                        script.route("T1"),
                        script.route("T2"),
                        script.route("T3"))
                .setting("deleteTopicWithBrokerRegistration", false)
                .end();
    }

    private static Section unknownCodes(Script script) {
        for (int code : List.of(0, 1, 10, 99, 107, 204, 300, 905, 1000, 20001, 32767)) {
            script.add(script.ask(code), script.ask(code).with("topic", "x").body("y"));
        }
        return script.add(
                        script.ask(20001).withoutReply(),
                        script.ask(Codes.CLUSTER_INFO).withoutReply())
                .end();
    }

    /** Fields that are there but cannot be what they should. */
    private static Section wrongFields(Script script) {
        Replica master = script.replica("C", "b", 0, 1400);
        Table table = Table.of(1, Topic.of(script.name("T1")), Topic.of(script.name("T2")));
        Ask register = master.register(table);
        return script.add(
                        register.with("brokerId", "x"),
                        register.with("brokerId", "9223372036854775808"),
                        register.with("bodyCrc32", "x"),
                        register.with("compressed", "x"),
                        register.with("heartbeatTimeoutMillis", "x"),
                        register.with("enableActingMaster", "x"),
                        script.route("T1").with("acceptStandardJsonOnly", "x"),
                        script.route("T1").with("topic", " "),
                        script.route("T1").with("topic", "x".repeat(600)),
                        script.route("T1").with("extra", "y"),
                        script.ask(Codes.LIST_KV).with("namespace", "x".repeat(600)),
                        script.ask(Codes.CLUSTER_TOPICS).with("cluster", "x".repeat(600)),
                        master.identified(Codes.QUERY_VERSION)
                                .with("brokerId", "x")
                                .body(table.dataVersion(script.version())),
                        master.unregister().with("brokerId", "x"))
                .reads("C", "T1")
                .end();
    }

    /** What stock takes as it is, null keys in its tables included; since nobody reads them here, once is enough to clear them away. */
    private static Section missingFields(Script script) {
        Replica master = script.replica("C", "b", 0, 1500);
        Table table = Table.of(1, Topic.of(script.name("T1")), Topic.of(script.name("T2")));
        for (int code : List.of(
                Codes.GET_KV,
                Codes.DELETE_KV,
                Codes.LIST_KV,
                Codes.UNREGISTER_BROKER,
                Codes.ROUTE,
                Codes.WIPE,
                Codes.ADD_WRITE,
                Codes.DELETE_TOPIC,
                Codes.REGISTER_TOPIC,
                Codes.CLUSTER_TOPICS,
                Codes.QUERY_VERSION,
                Codes.MEMBER_GROUP,
                Codes.HEARTBEAT,
                Codes.REGISTER_BROKER,
                Codes.PUT_KV)) {
            script.add(script.ask(code));
        }
        for (String field : List.of("brokerName", "brokerAddr", "brokerId", "clusterName")) {
            script.add(
                    master.unregister().without(field),
                    master.queryVersion(table).without(field));
        }
        Ask put = script.ask(Codes.PUT_KV)
                .with("namespace", script.name("ns"))
                .with("key", "k")
                .with("value", "v");
        for (String field : List.of("namespace", "key", "value")) {
            script.add(put.without(field));
        }
        for (String field :
                List.of("haServerAddr", "compressed", "brokerId", "brokerAddr", "clusterName", "brokerName")) {
            script.add(master.register(table).without(field));
        }
        return script.end(script.version() == ClientVersion.V5_5_0 && script.form() == HeaderForm.BINARY);
    }

    private static String queues(String broker, int count) {
        return queues(broker, count, 0);
    }

    /** The body of a registration of a topic. */
    static String queues(String broker, int count, int flags) {
        return "{\"brokerDatas\":[],\"filterServerTable\":{},\"queueDatas\":[{\"brokerName\":" + Json.quoted(broker)
                + ",\"perm\":6,\"readQueueNums\":" + count + ",\"topicSysFlag\":" + flags + ",\"writeQueueNums\":"
                + count
                + "}]}";
    }
}
